package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Services, flags, keys, canaries and contexts. */
class EverydayCommandsTest extends CommandTest {

    @Test
    void drainsAnInstanceButNotTheLast() throws Exception {
        register("one");
        register("two");

        roster(0, "service drain orders one --reason=disk");
        assertThat(roster(0, "service show orders")).contains("draining", "set by admin: disk");
        assertThat(roster(0, "service list")).contains("1/2");
        assertThat(roster(1, "service drain orders two")).contains("--force");
        assertThat(roster(0, "service drain orders one --undo")).contains("one is up");
        assertThat(json(0, "service watch orders --count=1").get("instances")).hasSize(2);
    }

    @Test
    void showsAndLiftsTheDrainOfAnInstanceThatHasGone() throws Exception {
        register("one");
        register("two");
        roster(0, "service drain orders one --reason=disk");
        admin().ok("DELETE", "/services/orders/instances/one", "");

        Awaitility.await().atMost(PATIENCE).pollInSameThread().untilAsserted(
                () -> assertThat(roster(0, "service show orders")).contains("GONE INSTANCE", "set by admin: disk"));
        assertThat(roster(0, "service drain orders one --undo")).contains("when it registers again");

        assertThat(roster(0, "service show orders")).doesNotContain("GONE INSTANCE");
    }

    @Test
    void switchesAndEvaluatesFlags() throws Exception {
        admin().publish("roster.flags.orders", "json",
                "{'flags': {'a': {'state': 'ENABLED', 'variants': {'on': true, 'off': false}, 'defaultVariant': 'off', 'targeting': {'if': [{'===': [{'var': 'age'}, 42]}, 'on', null]}}}}");
        assertThat(json(0, "flag evaluate orders a age:=42").get("variant").asString()).isEqualTo("on");
        assertThat(json(0, "flag evaluate orders a age=42").get("variant").asString()).isEqualTo("off");

        assertThat(roster(0, "flag disable orders a")).contains("published");
        assertThat(roster(0, "flag disable orders a")).contains("unchanged");
        assertThat(roster(0, "flag list")).contains("disabled");
        requireReview();
        roster(1, "flag enable orders b");
        roster(4, "flag enable orders a");
        assertThat(evaluated("a")).isEqualTo("DISABLED");
    }

    @Test
    void keepsTheBytesOfAKey() throws Exception {
        input = new byte[]{0, -1, 27};
        roster(0, "key put a/b -");
        roster(0, "key get a/b");
        assertThat(out.toByteArray()).isEqualTo(input);
        roster(3, "key put a/b x --if-revision=0");
        assertThat(roster(0, "key get a/ --prefix")).contains("(3 bytes)");

        CompletableFuture<String> watch = CompletableFuture
                .supplyAsync(() -> roster(0, "key watch a/ --prefix --count=2"));
        await().atMost(PATIENCE).until(() -> out.toString(StandardCharsets.UTF_8).contains("PUT a/b"));
        admin().ok("DELETE", "/keys/a/b", "");
        assertThat(watch).succeedsWithin(PATIENCE).asString().endsWith("DELETE a/b\n");
        roster(0, "key put c d");
        assertThat(roster(0, "key delete c")).contains("1 deleted");
        assertThat(roster(1, "key get c")).contains("There is no key c");
    }

    @Test
    void aCanaryKeepsTheRulesOfItsService() throws Exception {
        register("one");
        admin().publish("roster.routing.orders", "yaml", "# ours\nrules: []\n");
        assertThat(roster(1, "rollout start orders --version=2.0 --steps=200")).contains("steps");

        roster(0, "rollout start orders --version=2.10 --steps=10 --interval=1m");
        assertThat(admin().content("roster.routing.orders")).startsWith("# ours\nrules: []\n");
        await().atMost(PATIENCE).until(() -> roster(0, "rollout status orders").contains("2.10"));
        roster(0, "rollout abort orders");
        roster(5, "rollout status orders --wait");
        assertThat(roster(1, "rollout promote orders")).contains("has ended");
    }

    @Test
    void aContextKeepsItsTokenToItsOwnerAndItsServers() throws Exception {
        admin().publish("orders", "yaml", "a: 1");
        String url = variables.remove("ROSTER_CLI_URL");
        variables.keySet().retainAll(Set.of("ROSTER_CLI_HOME"));
        input = adminPassword().getBytes(StandardCharsets.UTF_8);

        roster(0, "login prod --password-file=- -n " + namespace + " --url=http://127.0.0.1:1," + url);
        Path file = folder.resolve("home/contexts.json");
        String saved = Files.readString(file);
        assertThat(saved).contains("\"format\" : 3").doesNotContain(adminPassword());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        assertThat(roster(0, "config get orders")).isEqualTo("a: 1");
        roster(0, "members");
        assertThat(roster(0, "config list --password-file=- --url=" + url)).contains("The namespace is default");
        variables.put("ROSTER_CLI_TOKEN", "");
        assertThat(roster(1, "config list")).contains("ROSTER_CLI_TOKEN is empty");
        variables.remove("ROSTER_CLI_TOKEN");
        assertThat(roster(1, "config list --url=http://localhost:" + port())).contains("Give credentials");
        assertThat(roster(1, "config list --context=prod --url=http://localhost:" + port())).contains("is for");

        roster(0, "logout");
        Files.writeString(file, saved);
        assertThat(roster(1, "config list")).contains("roster login");
    }

    @Test
    void aWriteAvoidsAMemberThatHangs() throws Exception {
        try (ServerSocket hanging = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            variables.merge("ROSTER_CLI_URL", ",http://127.0.0.1:" + hanging.getLocalPort(), String::concat);

            // The client begins at a random address.
            for (int i = 0; i < 3; i++) {
                roster(0, "key put once-" + i + " x --if-revision=0");
            }
        }
    }

    @Test
    void namesTheSettingThatSingleSignOnNeeds() {
        assertThat(roster(2, "login --sso")).contains("ROSTER_CLI_TOKEN");
        variables.remove("ROSTER_CLI_TOKEN");

        assertThat(roster(1, "login --sso")).contains("has no single sign-on", "roster.security.oidc.cli.client-id");
    }

    @Test
    void readsTheFirstFormatOfContexts() throws Exception {
        Files.createDirectory(folder.resolve("home"));
        write("home/contexts.json",
                "{'format':1,'contexts':{'a':{'urls':['%s'],'token':'%s','issued':false,'namespace':'%s'}}}"
                        .formatted(variables.get("ROSTER_CLI_URL"), adminToken(), namespace).replace('\'', '"'));
        variables.keySet().retainAll(Set.of("ROSTER_CLI_HOME"));

        roster(0, "context use a");
        assertThat(roster(0, "context list")).contains("*", namespace).doesNotContain(adminToken());
        roster(0, "config list");
        assertThat(roster(0, "logout")).contains("stays valid");
    }

    @Test
    void helpsWithTyposAndCompletion() throws Exception {
        assertThat(roster(2, "config pubish x")).contains("did you mean 'publish'");
        assertThat(roster(2, "activity --since=soon")).contains("--since", "such as 30s");
        assertThat(roster(0, "help config get")).contains("Example: roster config get");
        assertThat(roster(0, "completion")).contains("complete -F", "--base-version");
    }

    @Test
    void theEmptyOutputOfAFailedCommandDoesNotReplaceAKey() {
        roster(0, "key put a b");

        assertThat(roster(1, "key put a -")).contains("empty");
        assertThat(roster(0, "key get a")).isEqualTo("b");
    }

    @Test
    void loginRemembersTheUser() {
        String eve = user("eve", "editor", false).name;
        variables.remove("ROSTER_CLI_TOKEN");
        input = "correct horse battery".getBytes(StandardCharsets.UTF_8);
        roster(0, "login prod --password-file=- --user=" + eve);

        assertThat(roster(0, "login --password-file=-")).contains("Signed in as " + eve);
    }

    @Test
    void readsTheSecondFormatOfContexts() throws Exception {
        String eve = user("eve", "editor", false).name;
        Files.createDirectory(folder.resolve("home"));
        write("home/contexts.json",
                "{'format':2,'contexts':{'a':{'urls':['%s'],'token':'x','issued':true,'namespace':'n','user':'%s'}}}"
                        .formatted(variables.get("ROSTER_CLI_URL"), eve).replace('\'', '"'));
        variables.keySet().retainAll(Set.of("ROSTER_CLI_HOME"));
        input = "correct horse battery".getBytes(StandardCharsets.UTF_8);

        assertThat(roster(0, "login a --password-file=-")).contains("Signed in as " + eve);
    }

    @Test
    void onlyATokenFromLoginGetsTheHintToSignInAgain() {
        admin().publish("orders", "yaml", "a: '{secret}hunter22'");
        User reader = user("rita", "reader", false);
        become(reader);
        assertThat(roster(1, "config set orders b=1") + roster(1, "config get orders --secrets=plain"))
                .doesNotContain("login");
        reader.call("DELETE", "/api/v1/tokens/current", "");
        assertThat(roster(1, "config list")).contains("Check the credentials").doesNotContain("login");

        variables.remove("ROSTER_CLI_TOKEN");
        input = "correct horse battery".getBytes(StandardCharsets.UTF_8);
        roster(0, "login --password-file=- --user=" + reader.name);
        assertThat(roster(1, "config set orders b=1")).contains("sign in again");
    }

    @Test
    void theActivitySaysThatARestoreHasReplacedChanges(@Autowired Store store) {
        admin().publish("orders", "yaml", "a: 1");
        assertThat(roster(0, "activity")).doesNotContain("restored");
        Outcome.await(AuditContext.outside(() -> store.commit(Txn.of(new Operation.PutKey(RestoreMark.KEY,
                RestoreMark.next(store.view(), "backup", Instant.now(), 0, Instant.now()))))));
        try {
            assertThat(roster(0, "activity")).containsOnlyOnce("A backup was restored at");
        } finally {
            // The other tests of this server expect version numbers that begin with 1.
            Outcome.await(AuditContext.outside(() -> store.commit(Txn.of(new Operation.DeleteKeys(RestoreMark.KEY)))));
        }
    }
}
