package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.git.GitHost;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test sends the reports that a starter would; {@code TeamPageIT} has real applications. */
class GitWaitTest extends GitCommandTest {
    @BeforeEach
    void runAnInstance() {
        host.commit(Map.of("live/orders.yml", "a: 1", "live/stock.yml", "a: 1", "other/orders.yml", "a: 1"));
        follow("'folder': 'live', ");
        register("one");
        report("orders", 1, 1, "");
        become(user("job", "reader", false));
    }

    private String push(String file, String text) {
        return "git wait " + host.commit(Map.of(file, text));
    }

    @Test
    void fetchesAndWaitsForTheInstances() {
        String wait = push("live/orders.yml", "a: 2");
        assertThat(roster(6, wait)).contains("waiting for orders one").doesNotContain("stock");

        meanwhile.add(() -> report("orders", 2, 2, ""));
        assertThat(roster(0, wait)).contains("orders version 2: applied by 1 client");
        assertThat(roster(0, "git status")).contains(host.head());
        assertThat(roster(0, push("other/orders.yml", "a: 3"))).contains("changes nothing in " + namespace);
        assertThat(roster(0, push("live/stock.yml", GitHost.DELETED))).contains("stock: deleted");
    }

    @Test
    void theLastCommitOfAPushStandsForAllOfThem() {
        push("live/orders.yml", "a: 2");
        meanwhile.add(() -> report("orders", 2, 1, ", 'errors': [{'property': 'a', 'message': 'must be odd'}]"));

        assertThat(roster(5, push("other/orders.yml", "a: 2"))).contains("orders one rejected it: a: must be odd");
    }

    @Test
    void aLaterCommitThatContainsItCounts() {
        String wait = push("live/orders.yml", "a: 2");
        IntStream.range(2, 22).forEach(i -> push("live/stock.yml", "a: " + i));
        meanwhile.add(() -> {
            push("live/orders.yml", "a: 2\nb: 1");
            admin().ok("POST", "/git/fetch", "");
        });
        meanwhile.add(() -> report("orders", 3, 3, ""));
        assertThat(roster(0, wait)).contains("orders version 3: applied by 1 client").doesNotContain("stock");

        String broken = push("live/stock.yml", "a: b: c");
        roster(0, wait);
        assertThat(roster(5, broken)).contains("stock.yml:1");
        assertThat(roster(5, "git status")).contains("stock.yml:1");

        push("live/orders.yml", "a: 1");
        assertThat(roster(5, wait)).contains("undone the change of orders.yml");
    }

    @Test
    void aCommitThatALaterOneHoldsBackHasFailed() {
        String wait = push("live/orders.yml", "a: 2");
        push("live/orders-eu.yml", "a: b: c");

        assertThat(roster(5, wait)).contains("orders-eu.yml:1");
    }

    @Test
    void namesACommitThatTheBranchLacks() {
        assertThat(roster(1, "git wait " + host.prepare(host.head(), Map.of("live/orders.yml", "a: 2"))))
                .contains("not among the latest of the branch main");
        assertThat(roster(2, "git wait no-such-name")).contains("finds no commit no-such-name");
    }

    @Test
    void followsADefaultPlanToItsEnd() {
        admin().ok("PUT", "/rollout-policy", "{'defaultSteps': [{'percentage': 50, 'bake': 'PT1H'}]}");
        String wait = push("live/orders.yml", "a: 2");
        assertThat(roster(6, wait)).contains("step 1 of 1");

        meanwhile.add(() -> admin().ok("POST", "/configs/orders/gray-releases/2/actions", "{'action': 'promote'}"));
        meanwhile.add(() -> report("orders", 3, 3, ""));
        assertThat(roster(0, wait)).contains("version 3: applied by 1 client");
        roster(0, wait);

        meanwhile.add(() -> admin().ok("POST", "/configs/orders/gray-releases/4/actions", "{'action': 'abort'}"));
        assertThat(roster(5, push("live/orders.yml", "a: 3"))).contains("aborted by admin");
    }

    @Test
    void aCommitThatWaitsForAnAdminNamesTheCommand() {
        admin().ok("DELETE", "/git", "");
        host.commit(Map.of("live/orders.yml", "a: 2"));
        follow("'folder': 'live', ");

        assertThat(roster(4, "git wait " + host.head())).contains("roster git confirm " + host.head());
        roster(1, "git confirm " + host.head());
        become(admin());
        roster(0, "git confirm " + host.head());
        assertThat(admin().content("orders")).isEqualTo("a: 2");
    }
}
