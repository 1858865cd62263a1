package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.User;
import dev.roster.server.fixture.git.GitHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aRollbackAndAForcedFileNameTheFlagsThatStayDisabled(@TempDir Path folder) throws IOException {
        String enabled = flags("ENABLED", "ENABLED").replace('\'', '"');
        admin().publish("roster.flags.orders", "json", enabled);
        roster(0, "flag disable orders a");
        Path file = Files.writeString(folder.resolve("roster.flags.orders.json"), enabled.replace("true", "false"));

        assertThat(roster(1, "config rollback roster.flags.orders"))
                .contains("differs only in secrets or disabled flags");
        assertThat(roster(0, "config publish --force " + file)).contains("Flag a stays disabled")
                .doesNotContain("Flag b");
        assertThat(roster(0, "config rollback roster.flags.orders --to=1 --force")).contains("Flag a stays disabled");
        assertThat(evaluated("a")).isEqualTo("DISABLED");
        admin().ok("DELETE", "/configs/roster.flags.orders", "");
        assertThat(roster(0, "config publish --force --no-check " + file)).contains("Flag a stays disabled");
        roster(0, "config rollback roster.flags.orders --to=1 --enable-flags --force");
        assertThat(evaluated("a")).isEqualTo("STATIC");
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
    void everyDifferenceShowsThatASecretIsReplaced() throws IOException {
        admin().publish("orders", "yaml", "key: '{secret}hunter22'\n");
        admin().publish("orders", "yaml", "key: '{secret}hunter33'\n");
        admin().draft(admin().createSet(), "orders", "yaml", "key: '{secret}hunter44'\n");
        write("orders.yaml", "key: '{secret}hunter55'\n");

        for (String command : new String[]{"change revert orders@2 --restore-secrets --preview", "change show 1",
                "config diff ./orders.yaml"}) {
            assertThat(roster(0, command)).as(command).containsPattern("\\+key.*\\{cipher}\\*{3}\\(new\\)")
                    .contains("may equal the earlier one").doesNotContain("hunter");
        }
    }

    @Test
    void aRevertOfALoginSuggestsAnOptionThatWorks() {
        admin().publish("orders", "yaml", "db:\n  username: one\n  password: '{secret}hunter22'");
        roster(0, "config set orders db.username=two db.password={secret}hunter33");

        assertThat(roster(3, "change revert orders@2")).contains("add --restore-secrets");
        roster(0, "change revert orders@2 --restore-secrets");
        assertThat(user("eve", "reader", true).content("orders")).contains("username: one", "hunter22");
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
                await().atMost(PATIENCE).until(() -> admin().read("/git").has("commit"));
                roster(1, "config set orders a=2");
                admin().call("DELETE", "/git", "");
                admin().ok("PUT", "/git",
                        "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D', 'edits': 'commit'}");
                // A fetch of the test's own would leave the poller's pending, which might then meet the next commit.
                await().atMost(PATIENCE).until(() -> admin().read("/git").has("commit"));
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
        assertThat(roster(1, "rollout abort orders")).contains("config rollback orders");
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

    @Test
    void aPromotionThatIsDoneSucceeds() {
        User staging = admin().in(namespace + "-staging");
        staging.publish("web", "yaml", "a: 1\nlist: [x]");
        staging.publish("shop", "yaml", "a: 2\nurl: test\ndb:\n  username: test\n  password: '{secret}hunter22'\n");
        admin().publish("shop", "yaml", "a: 1\nurl: live\ndb:\n  username: live\n  password: '{secret}hunter33'\n");
        roster(0, "config specific shop --add=url");
        become(user("ci", "editor", false));
        String promote = "config promote --from=" + namespace + "-staging ";
        roster(0, promote + "--item=web --item=shop");
        roster(0, "change publish 1");

        for (String selection : new String[]{"--item=web", "--item=shop", "--item=web --item=shop --preview",
                "web --property=a --property=list"}) {
            assertThat(roster(0, promote + selection)).contains("Nothing to promote");
            assertThat(json(0, promote + selection).get("drafts")).isEmpty();
        }
        assertThat(roster(0, promote + "--item=shop")).contains("selected by name: db.username, db.password");
        staging.publish("web", "yaml", "a: 2");
        assertThat(json(0, promote + "--item=shop --item=web").get("drafts").findValuesAsString("item"))
                .containsExactly("web");
    }

    @Test
    void aPromotionThatIsNotPossibleFails() {
        User staging = admin().in(namespace + "-staging");
        staging.publish("page", "xml", "<a>new {secret}hunter22{/secret}</a>");
        admin().publish("page", "xml", "<a>old</a>");
        staging.publish("keys", "yaml", "key: '{secret}hunter22'");
        admin().publish("web", "yaml", "url: live");
        roster(0, "config specific web --add=url");
        become(user("ci", "editor", false));

        for (String selection : new String[]{"--item=typo", "--item=page", "--item=keys", "--item=web",
                "web --property=typo", "web --property=url"}) {
            roster(1, "config promote --from=" + namespace + "-staging " + selection);
        }
    }

    @Test
    void aPromotionWithSecretsFindsItsChangeSetUnlessTheyDiffer() {
        User staging = admin().in(namespace + "-staging");
        staging.publish("shop", "yaml", "a: 2\ndb:\n  password: '{secret}hunter22'\n");
        admin().publish("shop", "yaml", "a: 1\ndb:\n  password: '{secret}hunter33'\n");
        requireReview();
        String promote = "config promote --item=shop --from=" + namespace + "-staging";
        become(user("ci", "editor", false));
        roster(0, promote);
        assertThat(roster(0, promote)).contains("Found change set 1 ");

        become(user("eve", "editor", true));
        assertThat(roster(0, promote)).contains("Found change set 1 ", "db.password: stays");
        assertThat(roster(0, promote + " --include-secrets")).contains("Created change set 2 ",
                "replaces the target's secret");
        assertThat(roster(0, promote + " --include-secrets")).contains("Found change set 2 ");
        String properties = promote.replace("--item=shop", "shop --property=a --property=db.password");
        assertThat(roster(0, properties)).contains("Found change set 2 ");
        staging.publish("shop", "yaml", "a: 2\ndb:\n  password: '{secret}hunter44'\n");
        assertThat(roster(0, properties)).contains("Created change set 3 ");
    }

    @Test
    void aForcedTextDoesNotOverwriteAnotherUsersRevert() {
        String publish = "config publish - --item=y --format=yaml --force";
        for (String text : new String[]{"a: 1\nb: 1\n", "a: 9\nb: 1\n"}) {
            input = text.getBytes(StandardCharsets.UTF_8);
            roster(0, publish);
        }
        User ann = user("ann", "editor", false);
        become(ann);
        roster(0, "config set y b=2");
        roster(0, "change revert y@2 -m incident");
        become(admin());
        roster(5, publish);
        assertThat(admin().content("y")).isEqualTo("a: 1\nb: 2\n");

        // Neither an unrelated edit nor one after the author's own return is a revert.
        roster(0, publish + " --no-check");
        roster(0, "config set y a=1");
        ann.publish("y", "yaml", "a: 1\nb: 1\nc: 1\n");
        assertThat(roster(0, publish)).contains("version 7 by " + ann.name, "(c)", "version 8: published");
    }

    @Test
    void aRollbackNamesTheSecretsThatStay() {
        admin().publish("orders", "yaml", "a: 1\ndb:\n  password: '{secret}hunter22'\nkey: '{secret}hunter44'\n");
        roster(0, "config set orders a=2");
        assertThat(roster(0, "config rollback orders")).doesNotContain("secret");
        roster(0, "config set orders a=3 db.password={secret}hunter33");

        assertThat(roster(0, "config rollback orders")).contains("db.password keeps its current value")
                .doesNotContain("hunter", "rs1", "key keeps");
    }

    @Test
    void anApprovalIsGivenOnce() {
        requireReview();
        roster(4, "config set orders a=1 --create");
        User rita = user("rita", "editor", false);
        become(rita);
        roster(0, "change approve 1 --number=2");
        roster(0, "change approve 1");
        roster(0, "change approve 1 --number=2");

        become(user("eve", "editor", false));
        roster(1, "change approve 1");
        roster(0, "change publish 1");
        become(rita);
        assertThat(roster(0, "change approve 1")).contains("is published");
    }
}
