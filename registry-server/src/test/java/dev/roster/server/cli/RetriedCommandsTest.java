package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.git.GitHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pipeline runs its job again, and has to learn the true result. */
class RetriedCommandsTest extends CommandTest {

    private void publishTwoVersions() {
        admin().publish("orders", "yaml", "a: 1");
        admin().publish("orders", "yaml", "a: 2");
    }

    @Test
    void aRollbackIsMadeOnce() {
        publishTwoVersions();
        roster(0, "config rollback orders --to=1");

        assertThat(roster(0, "config rollback orders --to=1")).contains("version 3: unchanged");
        roster(6, "config rollback orders --to=1 --wait");
        assertThat(admin().read("/configs/orders").get("version").asLong()).isEqualTo(3);
    }

    @Test
    void aRollbackNamesTheFlagsThatChange() {
        admin().publish("roster.flags.orders", "json", flags("ENABLED", "ENABLED"));
        roster(0, "flag disable orders a");

        assertThat(roster(0, "config rollback roster.flags.orders")).contains("This enables the disabled flag a.")
                .doesNotContain("flag b");
        assertThat(roster(0, "config rollback roster.flags.orders --to=2")).contains("This disables the flag a.");
    }

    @Test
    void aRevertIsMadeOnce() {
        publishTwoVersions();
        roster(0, "change revert orders@2");

        assertThat(roster(0, "change revert orders@2")).contains("version 3: unchanged");
        roster(6, "change revert orders@2 --wait");
    }

    @Test
    void aRevertThatKeepsSomethingSucceedsOnlyIfItHasUndoneTheRest() {
        admin().publish("orders", "yaml", "a: 1\nkey: '{secret}hunter22'");
        roster(0, "config set orders a=2 key={secret}hunter33");
        roster(0, "change revert orders@2");
        assertThat(roster(0, "change revert orders@2")).contains("kept: orders key", "version 3: unchanged");

        roster(0, "config set orders key={secret}hunter44");
        roster(0, "config set orders a=5");
        assertThat(roster(1, "change revert orders@4")).contains("--restore-secrets");
    }

    @Test
    void aGrayReleaseIsStartedOnce() throws IOException {
        publishTwoVersions();
        write("orders.yaml", "a: 3");
        String start = "rollout start ./orders.yaml --force --steps=10 --interval=1h";
        roster(0, start);
        assertThat(roster(0, start)).contains("version 3: staged");

        roster(0, "rollout abort orders");
        assertThat(roster(5, start)).contains("aborted by admin", "--no-check");
        assertThat(roster(0, start + " --no-check")).contains("version 4: staged");
        roster(0, "rollout promote orders");
        assertThat(roster(0, start)).contains("version 5: unchanged");
    }

    @Test
    void aGrayReleaseOfAChangeSetIsStartedOnce() {
        publishTwoVersions();
        long set = admin().createSet();
        admin().draft(set, "orders", "yaml", "a: 3");
        String start = "rollout start orders --steps=10 --interval=1h --change=" + set;
        roster(0, start);
        assertThat(roster(0, start)).contains("version 3: staged");

        roster(0, "rollout promote orders");
        assertThat(roster(0, start)).contains("version 4: published");
    }

    @Test
    void aNewerCommitIsAConflict() {
        try (GitHost host = new GitHost()) {
            host.commit(Map.of("orders.yml", "a: 1"));
            admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}");
            try {
                admin().ok("POST", "/git/fetch", "");
                roster(1, "config set orders a=2");
                admin().call("DELETE", "/git", "");
                admin().ok("PUT", "/git",
                        "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D', 'edits': 'commit'}");
                admin().ok("POST", "/git/fetch", "");
                // Roster rejects this commit, so that it stays newer than the item.
                host.commit(Map.of("orders.yml", "a: ["));

                assertThat(roster(3, "config set orders a=2")).contains("is not published");
                admin().ok("POST", "/git/fetch", "");
                assertThat(roster(3, "config set orders a=2")).contains("held back");
            } finally {
                admin().call("DELETE", "/git", "");
            }
        }
    }

    @Test
    void aRepeatedRevertOrRollbackKeepsALaterEdit() {
        publishTwoVersions();
        roster(0, "change revert orders@2 -m first");
        roster(0, "config set orders a=2 b=7");
        assertThat(roster(3, "change revert orders@2")).contains("already reverted by version 3", "--force");
        assertThat(roster(0, "change revert orders@2 --force")).contains("version 5: published");

        roster(0, "config rollback orders --to=2");
        roster(0, "config set orders c=1");
        assertThat(roster(3, "config rollback orders --to=2")).contains("already restored by version 6", "--force");
        assertThat(roster(0, "config rollback orders --to=2 --force")).contains("version 8: published");
    }

    @Test
    void aTextThatWasTakenBackIsNotReleasedAgain() throws IOException {
        publishTwoVersions();
        write("orders.yaml", "a: 3");
        String start = "rollout start ./orders.yaml --force --steps=10 --interval=1h";
        String publish = "config publish ./orders.yaml --force";
        roster(0, start);
        roster(0, "rollout promote orders");
        roster(0, "config rollback orders");
        assertThat(roster(5, start) + roster(5, publish)).contains("replaced by version 5", "--no-check");
        roster(5, "rollout promote orders");

        roster(0, publish + " --no-check");
        roster(0, "change revert orders@6");
        roster(5, publish);

        write("orders.yaml", "a: 4");
        roster(0, start);
        roster(0, "rollout abort orders");
        assertThat(roster(5, publish)).contains("aborted by admin");
    }

    @Test
    void aPipelineMayAlternateBetweenTexts() {
        for (String text : new String[]{"a: 1", "a: 2", "a: 1", "a: 2"}) {
            input = text.getBytes(StandardCharsets.UTF_8);
            assertThat(roster(0, "config publish - --item=orders --format=yaml --force")).contains(": published");
        }
    }

    @Test
    void aTextWithMarkersIsRecognized() throws IOException {
        become(user("eve", "editor", true));
        String text = "a: '{not-secret}it''s ü'\nb: \"{not-secret}x\"\nkey: '{secret}hunter22'\n";
        write("orders.yaml", text);
        roster(0, "config publish ./orders.yaml");
        roster(0, "config diff ./orders.yaml --exit-code");
        assertThat(roster(0, "config publish ./orders.yaml")).contains("version 1: unchanged");
        assertThat(roster(0, "config set orders b={not-secret}x")).contains("version 1: unchanged");

        write("orders.yaml", text + "c: 1\n");
        String start = "rollout start ./orders.yaml --steps=10 --interval=1h";
        roster(0, start);
        assertThat(roster(0, start)).contains("version 2: staged");
        roster(0, "rollout abort orders");
        roster(5, start);

        write("orders.yaml", text.replace("{secret}", "{not-secret}"));
        assertThat(roster(0, "config publish ./orders.yaml")).contains("version 3: published");
    }

    @Test
    void aGrayReleaseIsEndedOnce() throws IOException {
        publishTwoVersions();
        write("orders.yaml", "a: 3");
        String start = "rollout start ./orders.yaml --force --steps=10 --interval=1h";
        roster(0, start);
        roster(0, "rollout abort orders");
        assertThat(roster(0, "rollout abort orders")).contains("aborted");
        roster(1, "rollout promote orders");

        roster(0, start + " --no-check");
        String promote = "rollout promote orders --wait --min-clients=0";
        assertThat(roster(0, promote) + roster(0, promote)).contains("version 5: published").doesNotContain("staged");
        assertThat(roster(0, "rollout promote orders")).contains("promoted");
        roster(1, "rollout abort orders");
    }

    @Test
    void aRevertOfARunningGrayReleaseSuggestsToAbortIt() throws IOException {
        publishTwoVersions();
        write("orders.yaml", "a: 3");
        roster(0, "rollout start ./orders.yaml --force --steps=10 --interval=1h");

        for (String option : new String[]{"", " --conflicts=keep", " --conflicts=overwrite"}) {
            assertThat(roster(3, "change revert orders@3" + option)).contains("rollout abort orders");
        }
    }
}
