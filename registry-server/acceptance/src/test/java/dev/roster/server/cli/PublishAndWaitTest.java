package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Waiting and review. The test sends the reports that a starter would; {@code PipelineIT} has real applications. */
class PublishAndWaitTest extends CommandTest {

    @BeforeEach
    void runTwoInstances() throws IOException {
        write("orders.yaml", "a: 1");
        roster(0, "config publish ./orders.yaml");
        write("orders.yaml", "a: 2");
        for (String id : List.of("one", "two")) {
            register(id);
            report(id, 1, 1, "");
        }
    }

    private void report(String id, int fetched, int applied, String more) {
        admin().ok("PUT", "/config-reports/" + id,
                "{'application': 'orders', 'service': 'orders', 'instance': '%s', 'items': [{'name': 'orders', 'fetchedVersion': %d, 'appliedVersion': %d%s}]}"
                        .formatted(id, fetched, applied, more));
    }

    @Test
    void waitsForEveryRunningInstance() throws Exception {
        meanwhile.add(() -> report("one", 2, 2, ""));
        assertThat(roster(6, "config publish ./orders.yaml --wait")).containsOnlyOnce("waiting for orders two\n");

        meanwhile.add(() -> admin().ok("DELETE", "/services/orders/instances/two", ""));
        assertThat(roster(0, "config publish ./orders.yaml --wait")).contains("applied by 1 client");

        register("three");
        admin().ok("PUT", "/services/orders/instances/three/report",
                "{'imports': {'client': 'three', 'items': ['" + namespace + "/orders']}}");
        assertThat(roster(6, "config publish ./orders.yaml --wait")).contains("waiting for orders three");
    }

    @Test
    void namesWhoRejectedItAlsoOnASecondRun() throws Exception {
        meanwhile.add(() -> report("two", 2, 1, ", 'errors': [{'property': 'a', 'message': 'must be odd'}]"));

        assertThat(roster(5, "config publish ./orders.yaml --wait")).contains("orders two rejected it: a: must be odd");
        assertThat(json(5, "config publish ./orders.yaml --wait").at("/deliveries/0/state").asString())
                .isEqualTo("failed");
    }

    @Test
    void aValueThatNeedsARestartIsNotApplied() throws Exception {
        meanwhile.add(() -> report("one", 2, 2,
                ", 'properties': [{'name': 'a', 'state': 'needs_restart', 'detail': 'pool', 'version': 2}]"));

        assertThat(roster(5, "config set orders a=2 --wait")).contains("orders one: a: needs restart (pool)");
    }

    @Test
    void aVersionThatIsReplacedOrHasNoClientIsNoSuccess() throws Exception {
        meanwhile.add(() -> admin().publish("orders", "yaml", "a: 3"));
        assertThat(roster(5, "config publish ./orders.yaml --wait")).contains("replaced by version 3");

        assertThat(roster(6, "config set odrers a=1 --create --wait")).contains("applied by 0 clients");
    }

    @Test
    void followsADefaultPlanToItsEnd() throws Exception {
        admin().ok("PUT", "/rollout-policy", "{'defaultSteps': [{'percentage': 50, 'bake': 'PT1H'}]}");
        assertThat(roster(6, "config publish ./orders.yaml --wait")).contains("staged", "step 1 of 1");
        assertThat(roster(0, "config set orders a=2")).contains("version 2: staged");
        assertThat(roster(1, "config rollback orders")).contains("rollout abort");

        meanwhile.add(() -> admin().ok("POST", "/configs/orders/gray-releases/2/actions", "{'action': 'promote'}"));
        meanwhile.add(() -> List.of("one", "two").forEach(id -> report(id, 3, 3, "")));
        assertThat(roster(0, "config publish ./orders.yaml --wait")).contains("version 3: applied by 2 clients");

        write("orders.yaml", "a: 3");
        roster(0, "config publish ./orders.yaml");
        assertThat(roster(0, "rollout abort orders")).contains("aborted");
        assertThat(roster(5, "rollout status orders --wait")).contains("aborted by admin");
    }

    @Test
    void refusesTheTextThatRosterHasJustUndone(@Autowired ConfigReleases releases) {
        roster(0, "config set orders a=2");
        releases.apply(new Caller(GrayRelease.GrayEvent.AUTOMATIC, Role.ADMIN, Caller.Means.NONE, "test", null),
                List.of(new ItemChange.RollBack(new ItemKey(new NamespaceName(namespace), new ItemName("orders")), 2L,
                        1, null)),
                null);

        assertThat(roster(1, "config set orders a=2")).contains("repeats version 2");
        roster(0, "config set orders a=3");
    }

    @Test
    void anImportGoesThroughReview() {
        requireReview();
        String line = "config import ./orders.yaml --conflict=new_version";
        assertThat(roster(0, line + " --preview")).contains("1 changed", "add --change-set=TITLE");
        assertThat(roster(1, line)).contains("add --change-set=TITLE");
        assertThat(roster(4, line + " --change-set=Import")).contains("drafted from files", "Change set 1 is waiting");
        assertThat(roster(0, "config get orders")).contains("a: 1");

        become(user("ida", "editor", false));
        roster(0, "change approve 1 --number=" + json(0, "change list").get(0).get("number"));
        roster(0, "change publish 1");
        assertThat(roster(0, "config get orders")).contains("a: 2");
    }

    @Test
    void goesThroughReviewAndBack() throws Exception {
        requireReview();
        assertThat(roster(0, "config check ./orders.yaml")).contains("will open a change set");
        assertThat(roster(4, "config publish ./orders.yaml --wait"))
                .contains("/console/ns/" + namespace + "/changes/1");
        assertThat(roster(4, "config publish ./orders.yaml")).contains("Change set 1 ");
        roster(4, "change publish 1");
        roster(1, "change approve 1");

        become(user("rita", "editor", false));
        assertThat(roster(0, "change list --pending")).contains("in_review");
        assertThat(roster(0, "change show 1")).contains("-a: 1\n+a: 2", "--number=2");
        roster(3, "change approve 1 --number=1");
        roster(0, "change approve 1 --number=2");
        roster(0, "change publish 1");
        assertThat(roster(0, "change show 1")).contains("-a: 1\n+a: 2");
        assertThat(roster(0, "activity --since=1h --application=orders")).contains("orders@2", "by change set 1",
                "a: 1 -> 2", "registered");

        write("orders.yaml", "a: 3");
        roster(4, "config publish ./orders.yaml");
        roster(0, "change abandon 2");
        roster(4, "config rollback orders");
        assertThat(roster(0, "change revert 1 --preview")).contains("-a: 2\n+a: 1");
        assertThat(roster(4, "change revert 1")).isEqualTo(roster(4, "change revert 1"));
        become(admin());
        roster(0, "change revert orders@2 --emergency=outage");
        assertThat(roster(5, "change publish 1")).contains("replaced by version 3");
        assertThat(admin().content("orders")).isEqualTo("a: 1");
    }

    @Test
    void theSuggestedApprovalWorksFromAnotherNamespaceAndServer() throws Exception {
        requireReview();
        roster(4, "config publish ./orders.yaml");
        write("token", user("rita", "editor", false).token());
        String suggested = roster(0, "change show 1 --token-file=./token").replace("=token", "=./token")
                .replaceFirst("(?s).*exactly this: ([^\n]*).*", "$1");

        variables.put("ROSTER_CLI_NAMESPACE", namespace + "-other");
        variables.put("ROSTER_CLI_URL", "http://127.0.0.1:1");
        assertThat(roster(0, suggested)).contains("Change set 1 in " + namespace + " is approved");
    }

    @Test
    void showsWhyAnApprovalIsHeld() throws Exception {
        requireReview();
        roster(4, "config publish ./orders.yaml");
        User rita = user("rita", "editor", false);
        become(rita);
        assertThat(roster(0, "change approve 1")).doesNotContain("does not count");
        become(admin());

        roster(0, "account block " + rita.name);
        assertThat(roster(0, "change show 1")).contains(rita.name + " (does not count: the reviewer is blocked)");
        roster(0, "account unblock " + rita.name);
        assertThat(roster(0, "change show 1")).doesNotContain("does not count");
    }

    @Test
    void warnsOfAnOutdatedChangeSet() throws Exception {
        requireReview();
        roster(4, "config publish ./orders.yaml");
        assertThat(roster(0, "change show 1")).doesNotContain("warning");
        roster(0, "config set orders a=3 --emergency=outage");
        become(user("rita", "editor", false));

        assertThat(List.of(roster(0, "change show 1"), roster(0, "change approve 1"), roster(3, "change publish 1")))
                .allMatch(said -> said.contains("based on version 1, but the item is at version 2"));
    }

    @Test
    void warnsOfAValueThatIsStillOverridden() {
        meanwhile.add(() -> List.of("one", "two").forEach(
                id -> report(id, 2, 2, ", 'properties': [{'name': 'b', 'version': 1, 'state': 'overridden'}]")));

        assertThat(roster(0, "config publish ./orders.yaml --wait")).contains("warning: b: overridden");
    }

    @Test
    void aPromotionWaitsForTheInstances() {
        roster(0, "rollout start ./orders.yaml --steps=10 --interval=1h");
        meanwhile.add(() -> List.of("one", "two").forEach(id -> report(id, 3, 3, "")));

        assertThat(roster(1, "rollout promote orders")).contains("No running client has tried", "--force");
        assertThat(roster(0, "rollout promote orders --force --wait")).contains("version 3: applied by 2 clients");
    }

    @Test
    void startsAGrayReleaseOfAReviewedFile() throws Exception {
        requireReview();
        assertThat(roster(4, "rollout start ./orders.yaml")).contains("--change=1");
        become(user("rita", "editor", false));
        roster(0, "change approve 1");

        assertThat(roster(0, "change show 1")).contains("Gray release");
        roster(0, "rollout start orders --change=1 --steps=10,50 --interval=1h");
        assertThat(roster(0, "rollout status")).contains("running", "1/2");
        roster(0, "rollout promote orders --force");
        assertThat(admin().content("orders")).isEqualTo("a: 2");
    }

    @Test
    void theOldTextIsNotUnchangedWhileAnotherIsRolledOut() throws Exception {
        roster(0, "rollout start ./orders.yaml --steps=1 --interval=1h");
        write("orders.yaml", "a: 1");

        assertThat(roster(3, "config publish ./orders.yaml --force --wait")).contains("rollout abort orders");
        assertThat(roster(3, "config set orders a=1")).contains("rollout abort orders");
        assertThat(roster(1, "config check ./orders.yaml")).contains("rollout abort orders");
        assertThat(roster(3, "config diff ./orders.yaml --exit-code")).contains("-a: 2\n+a: 1");

        roster(0, "rollout abort orders");
        roster(0, "config publish ./orders.yaml --wait");
    }

    @Test
    void aRepeatedPromotionFindsItsChangeSet() {
        roster(0, "config set orders a=2 --create -n " + namespace + "-staging");
        requireReview();
        String promote = "config promote --item=orders --from=" + namespace + "-staging";

        assertThat(roster(0, promote)).contains("Created change set 1 ");
        assertThat(roster(0, promote)).contains("Found change set 1 ");
    }

    @Test
    void aNarrowGrantIsEnoughToSeeAndApproveAChangeSet() throws Exception {
        requireReview();
        write("billing.yaml", "a: 1");
        roster(4, "config publish ./orders.yaml");
        roster(4, "config publish ./orders.yaml ./billing.yaml");
        User rita = user("rita", "none", false, "{'role': 'editor', 'kind': 'items', 'name': 'orders'}");
        become(rita);

        roster(0, "change show 1");
        roster(0, "change approve 1");
        assertThat(roster(1, "change show 2")).contains("reader");
        roster(0, "change publish 1");
    }
}
