package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.server.store.DataVersion;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * A server of each release understands all that today's stores: it joins today's as a member and takes its snapshot,
 * and it opens the data directory in which today's has run. Whoever stores something in a new form that it can't read
 * fails here. All begin with the sample of the oldest release, so the cluster stays at data version 1 until
 * the upgrade is finalized.
 */
@Tag("long")
class OlderMemberIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Fewer than the sample has together with those that this test makes, so that the log is cut and some are carried on. */
    private static final int MOST_AUDITED = 1000;
    private static final int REGISTRATIONS = 400;
    private static final int MOST_DOCUMENTS = 200;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.roster.system.released.ReleasedServer#selected")
    void readsAllThatTodaysServerStores(ReleasedServer release) throws Exception {
        Path released = release.jar();
        Path data = ReleasedData.unpack(ReleasedServer.D517DB3, directory);
        Path joined = Files.createDirectory(directory.resolve("joined"));
        Files.copy(data.resolve("master-key"), joined.resolve("master-key"));
        RosterProcessBuilder todays = settings("member-1", data);
        RosterProcessBuilder older = settings("member-2", joined).serverJar(released);
        try (RosterProcess first = todays.build(); RosterProcess second = older.build()) {
            String members = "member-1=127.0.0.1:" + first.clusterPort() + ",member-2=127.0.0.1:"
                    + second.clusterPort();
            todays.property("roster.cluster.members", members);
            older.property("roster.cluster.members", members);
            first.start().awaitReady();
            String token = ReleasedData.token(first, data);
            String madeByToken = store(first.address(), token, data.resolve("raft"));
            Map<String, JsonNode> stored = StoredState.read(first.address(), token);

            post(first.address(), token, "/cluster/members", "{\"id\":\"member-2\"}");
            second.start().awaitReady();
            assertThat(snapshots(joined.resolve("raft"))).as("what it took its state from").isNotEmpty();
            assertUnderstood(release, "joined today's server", second.address(), madeByToken, stored);
            if (!release.hasNewestDataVersion()) {
                ServerCommand early = ReleasedData.finalizeUpgrade(first, token, directory);
                assertThat(early.exitCode()).isNotZero();
                assertThat(early.output()).contains("member-2", "upgrade or start them first");
            }

            first.stop();
            todays.serverJar(released);
            first.restart();
            assertUnderstood(release, "opened today's directory", first.address(), madeByToken, stored);

            second.stop();
            first.stop();
            todays.ownServerJar();
            older.ownServerJar();
            first.restart();
            second.restart();
            assertThat(ReleasedData.isFinalized(first, token)).isFalse();
            assertThat(ReleasedData.finalizeUpgrade(first, token, directory).output())
                    .contains("The upgrade is finalized");
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(
                    StoredState.ask(first.address(), token, "/audit?action=cluster.finalize&outcome=done")
                            .path("items"))
                    .hasSize(1));
            todays.serverJar(released);
            if (release.hasNewestDataVersion()) {
                Map<String, JsonNode> finalized = StoredState.read(first.address(), token);
                first.stop();
                first.restart();
                assertUnderstood(release, "opened the finalized directory", first.address(), madeByToken, finalized);
            } else {
                assertRefusesFinalizedData(first);
            }
        }
    }

    /** Today's server pads a nearly full log file beyond the 16 MiB that the releases write. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.roster.system.released.ReleasedServer#selected")
    void readsAndContinuesAPaddedLogFile(ReleasedServer release) throws Exception {
        Path data = ReleasedData.unpack(ReleasedServer.D517DB3, directory);
        RosterProcessBuilder settings = settings("member-1", data);
        try (RosterProcess server = settings.build().start().awaitReady();
                RosterClient client = ReleasedData.client(server.address(),
                        Credentials.token(ReleasedData.token(server, data)))) {
            int written = 0;
            while (written < MOST_DOCUMENTS && paddedFiles(data) < 2) {
                client.configs().create("padded-" + written, document(written++));
            }
            assertThat(paddedFiles(data)).isEqualTo(2);

            server.kill();
            settings.serverJar(release.jar());
            server.restart();
            assertHasDocuments(client, written);
            for (int end = written + 8; written < end; written++) {
                client.configs().create("padded-" + written, document(written));
            }

            server.kill();
            settings.ownServerJar();
            server.restart();
            assertHasDocuments(client, written);
        }
    }

    private static long paddedFiles(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("raft"))) {
            return files.filter(file -> file.toString().endsWith(".log") && file.toFile().length() >= (20 << 20))
                    .count();
        }
    }

    private static void assertHasDocuments(RosterClient client, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(client.configs().get("padded-" + i).content()).isEqualTo(document(i).content());
        }
    }

    private static RosterProcessBuilder settings(String member, Path data) {
        return RosterProcess.builder().dataDirectory(data).jvmOptions("-Xmx1g")
                .property("roster.cluster.member", member)
                .property("roster.audit.max-entries", Integer.toString(MOST_AUDITED));
    }

    /**
     * Has a server store what servers of the release do not store in this way, until it has cut its log and written a snapshot of its own.
     *
     * @return a token that was made by another
     */
    private static String store(URI server, String token, Path raft) throws Exception {
        Set<String> before = snapshots(raft);
        try (RosterClient admin = ReleasedData.client(server, Credentials.token(token));
                RosterClient ann = ReleasedData.client(server, Credentials.user("ann", "correct horse battery"))) {
            InstanceRegistration registration = new InstanceRegistration("10.0.0.1", 8080, false,
                    Duration.ofMinutes(10), "a", Map.of("team", "blue"));
            for (int i = 0; i < REGISTRATIONS; i++) {
                ann.registry().register("much", "i", registration);
                ann.registry().deregister("much", "i");
            }
            ConfigItem item = ann.configs().create("much", document(0));
            for (int i = 1; i < MOST_DOCUMENTS && snapshots(raft).equals(before); i++) {
                item = ann.configs().publish("much", item.version(), document(i));
            }
            ann.configs().delete("much", item.version());
            assertThat(snapshots(raft)).as("a snapshot by today's server").isNotEqualTo(before);
            await("entries of the audit log are carried on").atMost(PATIENCE)
                    .until(() -> StoredState.ask(server, token, "/audit?action=audit.drop&limit=100")
                            .findValuesAsString("carriedOn").stream().anyMatch(count -> !count.equals("0")));
            return admin.security().issueToken(new TokenRequest("by a token", Role.ADMIN, null)).secret();
        }
    }

    private static PublishRequest document(int seed) {
        byte[] letters = new byte[1_000_000];
        new Random(seed).nextBytes(letters);
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (byte) ('a' + Math.floorMod(letters[i], 26));
        }
        return new PublishRequest(ConfigFormat.TEXT, new String(letters, StandardCharsets.US_ASCII),
                null);
    }

    private static Set<String> snapshots(Path raft) throws IOException {
        try (Stream<Path> files = Files.list(raft)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".snapshot"))
                    .collect(Collectors.toSet());
        }
    }

    private static void post(URI server, String token, String path, String body) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(HttpRequest.newBuilder(server.resolve("/api/v1" + path))
                    .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString()).statusCode()).isEqualTo(201);
        }
    }

    private static void assertUnderstood(ReleasedServer release, String how, URI older, String token,
            Map<String, JsonNode> stored)
            throws Exception {
        assertThat(StoredState.ask(older, token, "/cluster").has("dataVersion")).as("it reports a data version")
                .isEqualTo(release.reportsDataVersion());
        Map<String, JsonNode> read = StoredState.read(older, token);
        List<String> different = StoredState.missing(read, stored);
        JsonNode audit = StoredState.ask(older, token, "/audit/verification");
        System.out.printf("a server of %s %s: %d answers, %d differences, %d entries of the audit log%n",
                release, how, read.size(), different.size(), audit.path("verified").asLong());
        assertThat(read.keySet()).isEqualTo(stored.keySet());
        assertThat(different).isEmpty();
        assertThat(audit.path("intact").asBoolean()).as("%s", audit).isTrue();
    }

    private static void assertRefusesFinalizedData(RosterProcess older) {
        older.stop();
        String format = "format=" + DataVersion.NEWEST;

        older.start();

        await("it ends").atMost(PATIENCE).until(() -> !older.isRunning());
        assertThat(older.logTail()).contains("was written by another version: [" + format + ", member=member-1]");
    }
}
