package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.StubVault;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class RotationPagesTest extends ConsoleTest {
    @AutoClose
    private final StubVault vault = new StubVault();

    @Test
    void groupsAnApplicationsInstancesByTheValueThatTheyHave() {
        assertThat(send(json(here("/secret-stores/vault").header("If-None-Match", "*"), "PUT", vault.binding()))
                .statusCode()).isLessThan(300);
        publish("orders", "password: '{vault}shop/db#password'\nsize: 1");
        long before = revision();
        vault.password = "second-value";
        send(here("/secret-stores/vault/refresh").POST(BodyPublishers.noBody()));
        long after = await().atMost(Duration.ofMinutes(1)).until(this::revision, now -> now > before);
        register("orders", "a", "");
        report("a", before, "in_effect");
        report("b", after, "needs_restart");
        report("c", 0, "in_effect");
        report("d", after, "overridden");
        report("e", after, "in_effect");
        report("f", after, "size", "unknown");
        report("g", after, "size", "needs_restart");
        signInAsAdmin();

        open("/apps/orders");

        assertThat(browser.page().select("#secrets-orders tbody").text())
                .startsWith("{vault}shop/db#password Up to date");
        assertThat(browser.page().select("#secrets-orders li").eachText()).containsExactly("Older value (1) a",
                "Needs a restart (1) b", "Does not report rotations (1) c", "Not known to be in effect (1) d",
                "Current value (3) e, f, g");
        open("/services/orders/instances/a");
        assertThat(browser.page().text()).contains("Has an older value of a rotated secret")
                .doesNotContain("In effect");

        call("PUT", "/config-reports/a", """
                {"application":"orders","items":[{"name":"orders","fetchedVersion":1,"appliedVersion":1,
                 "appliedRevision":%d,"errors":[{"property":"password","message":"too short"}]}]}""".formatted(before));
        for (String page : List.of("", "/configs/orders")) {
            open(page);
            assertThat(browser.page().text()).as(page).contains("could not apply a rotated secret")
                    .doesNotContain("could not apply version", "could not apply 1");
        }
    }

    private long revision() {
        return JsonMapper.shared().readTree(send(here("/configs/orders")).body()).required("revision").asLong();
    }

    private void report(String id, long revision, String state) {
        report(id, revision, "password", state);
    }

    private void report(String id, long revision, String property, String state) {
        call("PUT", "/config-reports/" + id,
                """
                {"application":"orders","service":"orders","instance":"%s","items":[{"name":"orders","fetchedVersion":1,
                 "appliedVersion":1,"appliedRevision":%d,"properties":[{"name":"%s","state":"%s","version":1}]}]}"""
                        .formatted(id, revision, property, state));
    }
}
