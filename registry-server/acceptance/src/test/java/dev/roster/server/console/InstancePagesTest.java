package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InstancePagesTest extends ConsoleTest {
    private static final String PATH = "/services/orders/instances/a";
    private static final String REGISTRATION = """
            {"host": "127.0.0.1", "port": 8080, "ttl": "PT10M", "metadata": {"build.version": "1.4.2", "team": "shop",
              "spring-boot.version": "4.0.1", "java.version": "25", "start-time": "%s"}}""";
    private static final String REPORT = """
            {"health": {"status": "DOWN", "omitted": 2, "components": [{"path": "cache", "status": "UP"},
               {"path": "db", "status": "DOWN"}, {"path": "db/primary", "status": "UP"},
               {"path": "db-old", "status": "UP"}, {"path": "db/eu/replica", "status": "DOWN", "reason": "<b>refused"},
               {"path": "roster", "status": "DOWN", "ignored": true}]},
             "lookups": {"services": ["billing", "tax"]},
             "imports": {"client": "c-1", "items": ["NS/application", "NS/limits", "NS/quiet"]}}""";

    private void report() {
        register("billing", "b", "");
        publish("limits", "a: 1");
        publish("quiet", "a: 1");
        call("PUT", PATH, REGISTRATION.formatted("2020-01-02T03:04:05Z"));
        call("PUT", PATH + "/report", REPORT.replace("NS", namespace));
        call("PUT", "/config-reports/c-1", """
                {"items": [{"name": "limits", "fetchedVersion": 1, "appliedVersion": 1,
                  "properties": [{"name": "a", "state": "needs_restart", "detail": "pool", "version": 1}]}]}""");
    }

    @Test
    void showsWhatTheInstanceReports() {
        report();
        signInAsAdmin();

        open(PATH);

        assertThat(text("#health")).startsWith("Health DOWN db DOWN eu/replica DOWN <b>refused primary UP "
                + "roster DOWN does not affect traffic cache UP db-old UP 2 more components are not listed.");
        assertThat(text("#health li li code")).isEqualTo("eu/replica primary");
        assertThat(text("#application")).contains("Build 1.4.2 Commit not reported Spring Boot 4.0.1 Java 25",
                "Profiles none active Started 2020-01-02 03:04", "git.properties").containsPattern("Uptime \\d");
        assertThat(text("#metadata")).isEqualTo("Metadata team shop");
        assertThat(text("#config")).contains("limits applied version 1, current version 1", "a: Needs a restart (pool)",
                "quiet applied version not known, current version 1", "Imported, but not created: application");
        assertThat(text("#restart")).contains("only after a restart");
        assertThat(text("#lookups")).isEqualTo("Looked up by this instance billing Up tax No instance");
    }

    @Test
    void showsAReaderOfTheServiceNoReasonsAndNoOtherNames() {
        report();
        browser = newBrowser().signIn(userWith("{\"role\":\"reader\",\"kind\":\"services\",\"name\":\"orders\"}"));

        open(PATH);

        assertThat(text("#health")).contains("eu/replica DOWN", "Only editors of this service see the reasons.");
        assertThat(text("main")).contains("3 imported items are not shown", "2 services are not shown")
                .doesNotContain("refused", "billing", "limits", "restart");
    }

    @Test
    void showsFailingIndicatorsUntilTheTreeHasThem() {
        call("PUT", PATH + "/unhealthy", "{\"registration\":" + REGISTRATION.formatted("soon")
                + ",\"failing\":[{\"name\":\"db/eu/replica\",\"message\":\"refused\"}]}");
        call("PUT", PATH + "/report", "{\"health\":{\"status\":\"UP\"}}");
        signInAsAdmin();
        open(PATH);
        assertThat(text("#failing")).contains("db/eu/replica refused");

        call("PUT", PATH + "/report", REPORT.replace("NS", namespace));
        open(PATH);

        assertThat(text("#failing")).isEmpty();
        assertThat(text("#health")).contains("refused");
    }

    @Test
    void saysWhatIsNotKnown() {
        register("orders", "a", ",\"metadata\":{\"start-time\":\"+999999999-01-01T00:00:00Z\"}");
        signInAsAdmin();
        open(PATH);
        assertThat(text("#application")).startsWith("Application Build and uptime are not known.");
        assertThat(text("#metadata")).contains("start-time");
        assertThat(text("#lookups")).contains("None known.", "does not report its own lookups");

        call("PUT", PATH, REGISTRATION.formatted("2999-01-01T00:00:00Z"));
        open(PATH);
        assertThat(text("#application")).contains("its clock is ahead", "no report has arrived");

        call("PUT", PATH + "/report", "{}");
        open(PATH);
        assertThat(text("#application")).contains("That needs Actuator");
    }

    private String text(String selector) {
        return browser.page().select(selector).text();
    }
}
