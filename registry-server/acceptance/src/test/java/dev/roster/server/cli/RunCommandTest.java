package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.api.registry.InstanceStatus;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RunCommandTest extends CommandTest {
    private static final String RUN = "run --application=orders ";
    private static final String TRAPS = """
            for name in HUP INT TERM; do trap "echo got-$name" $name; done
            echo ready
            until [ -e done ]; do sleep 0.05; done
            exit 7
            """;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(CommandProcess::stop);
    }

    @Test
    void setsOnlyTheListedVariablesInAnyLocale() throws Exception {
        admin().publish("orders", "properties", """
                db.url=${host-name}:${port:${other:5432}}/${ROSTER_CLI_TOKEN:none}/\\\\${kept}
                hostName=db1
                db.password={secret}hunter2
                db.names[0]=Grüße 订单 $(id) %s \\\\c\\n
                java.tool.options=-Dedited
                """);
        become(user("app", "reader", true));
        variables.putAll(Map.of("LC_ALL", "C", "DB_URL", "inherited"));
        Process process = start(script("env; printf '<%s>' \"$DB_NAMES_0\"; kill -9 $$", "--env=DB_*"));

        assertThat(exitCode(process)).as(printed()).isEqualTo(137);
        assertThat(printed())
                .contains("DB_URL=db1:5432/none/${kept}\n", "DB_PASSWORD=hunter2\n", "<Grüße 订单 $(id) %s \\c\n>")
                .doesNotContain("ROSTER_CLI_", "-Dedited", "HOSTNAME=db1", variables.get("ROSTER_CLI_TOKEN"));
    }

    @Test
    void resolvesAValueThatIsEncryptedForThePasswordInIt() throws Exception {
        admin().publish("orders", "properties", """
                host=127.0.0.1
                db.url={secret}mongodb://app:hunter2@${host}:${port:27017}/x
                db.source={secret}Server=${host};Password=hunter2
                db.password={secret}${DB_PW:hunter3}
                db.kept={secret}\\\\${a:b}
                """);
        become(user("app", "reader", true));

        assertThat(exitCode(start(script("env", "--env=DB_*")))).as(printed()).isZero();

        assertThat(printed()).contains("DB_URL=mongodb://app:hunter2@127.0.0.1:27017/x\n",
                "DB_SOURCE=Server=127.0.0.1;Password=hunter2\n", "DB_PASSWORD=hunter3\n", "DB_KEPT=${a:b}\n");
    }

    @Test
    void passesNumbersAndSecretsAsTheyAreWritten() throws Exception {
        admin().publish("orders", "yaml",
                "db: {zip: 01234, on-call: NO, versions: [1.1, 1.10], password: '{secret}a${b:c}'}");
        become(user("app", "reader", true));

        assertThat(exitCode(start(script("env", "--env=DB_*")))).as(printed()).isZero();

        assertThat(printed()).contains("DB_ZIP=01234\n", "DB_ON_CALL=NO\n", "DB_VERSIONS_0=1.1\n",
                "DB_VERSIONS_1=1.10\n", "DB_PASSWORD=a${b:c}\n");
    }

    @Test
    void passesAliasesKeysAndJsonAsTheyAreWrittenUnderEverySpelling() throws Exception {
        admin().publish("application", "json", "{\"db\": {\"json\":1.10, \"max-size\": 1, \"scale\": 1e3}}");
        admin().publish("orders", "yaml", """
                base: &base {merged: 0x1F} # 😀
                db:
                  <<: *base
                  own: &v 1.10
                  alias: *v
                  "[by.name]": 1.10
                  country: {NO: 12:30, 01234: off}
                  maxSize: 2
                  url: v${db.alias}
                """);
        become(user("app", "reader", true));

        assertThat(exitCode(start(script("env", "--env=DB_*")))).as(printed()).isZero();

        assertThat(printed().lines().filter(line -> line.startsWith("DB_"))).containsExactlyInAnyOrder("DB_JSON=1.10",
                "DB_SCALE=1e3", "DB_MERGED=0x1F", "DB_OWN=1.10", "DB_ALIAS=1.10", "DB_BY_NAME=1.10",
                "DB_COUNTRY_NO=12:30", "DB_COUNTRY_01234=off", "DB_MAXSIZE=2", "DB_MAX_SIZE=2", "DB_URL=v1.10");
    }

    @Test
    void startsNothingWithDoubtfulValuesOrArguments() {
        admin().publish("orders", "properties", """
                fine=1
                db.url=a
                db-url=b
                password={secret}hunter2
                indirect=x${password}
                open=${missing}
                circle=${circle}
                nul=a\\u0000b
                """);
        become(user("app", "reader", false));
        Map.of("DB_*", "would set DB_URL", "PASSWORD", "masked", "INDIRECT", "masked", "OPEN", "no item defines",
                "CIRCLE", "circular", "NUL", "NUL character", "FINE,TYPO", "sets TYPO", "ROSTER_CLI_URL", "itself")
                .forEach((names, cause) -> assertThat(roster(125, RUN + "--env=" + names + " -- true"))
                        .contains(cause));
        for (String broad : List.of("*", "P*", "_*", "JAVA_*", "JAVA_TOOL_*", "LD_*", "HTTP_*")) {
            assertThat(roster(125, RUN + "--env=" + broad + " -- true")).contains("--env=" + broad);
        }
        assertThat(roster(125, "run --env=FINE -- true")).contains("needs a value for --application");
        assertThat(roster(125, RUN + "--env=FINE true")).contains("Write --");
        assertThat(roster(125, RUN + "--register=8080 -- true")).contains("HOST:PORT");
        roster(125, RUN + "--register=127.0.0.1:1 -- true");
        roster(126, RUN + "--env=FINE -- ./");
        roster(127, RUN + "--env=FINE -- ./missing --help -- x");

        admin().publish("application", "properties", "spring.config.activate.on-cloud-platform=kubernetes\nfine=2");
        assertThat(roster(125, RUN + "--env=FINE -- true")).contains("Activate it by a profile");
    }

    @Test
    void deregistersWhenTheProgramCannotStart() {
        roster(127, RUN + "--register=127.0.0.1:1 -- ./missing");
        assertThat(admin().status("GET", "/services/orders", "")).isEqualTo(404);
    }

    @Test
    void drainsAndDeregistersBeforeItStopsTheProgram() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RosterClient caller = RosterClient.builder().credentials(Credentials.token(adminToken()))
                        .addresses(List.of(URI.create(variables.get("ROSTER_CLI_URL")))).build()) {
            BlockingQueue<InstanceStatus> seen = new LinkedBlockingQueue<>();
            caller.inNamespace(namespace).watch().service("orders",
                    state -> state.instances().forEach(one -> seen.add(one.status())));
            ProcessBuilder builder = script(TRAPS, "--register=127.0.0.1:" + socket.getLocalPort());
            builder.command().addFirst("setsid");
            Process process = start(builder);
            awaitPrinted("ready");
            await().atMost(PATIENCE).until(() -> seen.contains(InstanceStatus.UP));
            signal(process, "HUP");
            awaitPrinted("got-HUP");

            try (var _ = caller.watch().holdAcknowledgements()) {
                signal(process, "TERM");
                await().atMost(PATIENCE).until(() -> admin().read("/services/orders").toString().contains("draining"));
                await().during(Duration.ofMillis(400)).until(() -> !printed().contains("got-TERM"));
            }
            awaitPrinted("got-TERM");
            assertThat(admin().status("GET", "/services/orders", "")).isEqualTo(404);
            signal(process, "INT");
            awaitPrinted("got-INT");
            write("done", "");
            assertThat(exitCode(process)).isEqualTo(7);
        }
    }

    @Test
    void aSecondStartLeavesTheRunningInstanceRegistered() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String id = "orders-127.0.0.1-" + socket.getLocalPort();
            register(id);

            roster(127, RUN + "--register=127.0.0.1:" + socket.getLocalPort() + " -- ./missing");

            assertThat(admin().status("GET", "/services/orders/instances/" + id, "")).isEqualTo(200);
        }
    }

    @Test
    void eachCtrlCArrivesOnce() throws Exception {
        ProcessBuilder builder = script(TRAPS, "--register=127.0.0.1:1");
        Process terminal = start(
                builder.command("script", "-qefc", "exec " + String.join(" ", builder.command()), "/dev/null"));
        awaitPrinted("ready");
        assertThat(roster(0, "service show orders")).contains("starting");
        for (int count : List.of(1, 2)) {
            terminal.getOutputStream().write(3);
            terminal.getOutputStream().flush();
            await().atMost(PATIENCE).until(() -> admin().status("GET", "/services/orders", "") == 404);
            await().during(Duration.ofMillis(500))
                    .until(() -> printed().lines().filter(line -> line.contains("got-INT")).count() == count);
        }
        write("done", "");
        assertThat(exitCode(terminal)).isEqualTo(7);
    }

    private ProcessBuilder script(String text, String option) throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "SKIPPED: needs GNU env and util-linux");
        write("program", text);
        ProcessBuilder builder = CommandProcess.of(variables, (RUN + option + " -- sh program").split(" "));
        // A build in the background would pass on ignored signals.
        builder.command().addAll(0, List.of("env", "--default-signal"));
        return builder;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        processes.add(builder.directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile()).start());
        return processes.getLast();
    }

    private String printed() throws IOException {
        return Files.readString(folder.resolve("out"));
    }

    private void awaitPrinted(String text) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(printed()).contains(text));
    }

    private static void signal(Process process, String name) throws Exception {
        assertThat(exitCode(new ProcessBuilder("sh", "-c", "kill -s " + name + " " + process.pid()).start())).isZero();
    }

    private static int exitCode(Process process) throws InterruptedException {
        assertThat(process.waitFor(PATIENCE)).isTrue();
        return process.exitValue();
    }
}
