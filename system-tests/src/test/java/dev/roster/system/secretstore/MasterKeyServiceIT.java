package dev.roster.system.secretstore;

import static dev.roster.system.secretstore.LocalService.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.client.RosterClient;
import dev.roster.server.trust.MasterKeys;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The assembled server with its master key in a real Vault, or in moto. */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD)
class MasterKeyServiceIT {
    @TempDir
    private Path directory;

    @Test
    void movesFromAFileToTransitToAwsAndBackAndRestoresABackup() throws IOException {
        Path keyFile = Files.writeString(Files.createTempFile(directory, "master", ""),
                MasterKeys.random(new SecureRandom()));
        List<String> file = List.of("roster.secrets.master-key-file=" + keyFile);
        RosterProcessBuilder builder = RosterProcess.builder();
        MotoServer.ENVIRONMENT.forEach(builder::environment);
        try (VaultServer vault = new VaultServer(directory.resolve("vault"));
                MotoServer moto = new MotoServer(directory.resolve("moto"));
                RosterProcess server = builder.build()) {
            List<String> transit = transit(vault);
            String awsKey = moto.kms("CreateKey", Map.of()).at("/KeyMetadata/KeyId").asString();
            moto.kms("CreateAlias", Map.of("AliasName", "alias/roster", "TargetKeyId", awsKey));
            List<String> aws = List.of("roster.secrets.aws-kms.key=alias/roster",
                    "roster.secrets.aws-kms.endpoint=" + moto.uri());
            server.start(file.getFirst()).awaitReady();
            MemberApi api = MemberApi.of(server, server.adminPassword());
            api.publish("billing", 0, "password={secret}sesame");

            assertThat(move(api, "transit", file, transit)).isEqualTo("transit:roster:v1");
            succeed("backups", "take", "--to=" + directory.resolve("backups"), "--url=" + server.address(),
                    tokenOption(api));
            vault.post("transit/keys/roster/rotate", Map.of());
            assertThat(api.rotateMasterKey()).isEqualTo("transit:roster:v2");
            assertThat(move(api, "aws-kms", transit, aws)).isEqualTo("aws-kms:" + awsKey);
            assertThat(move(api, "local", aws, file)).matches("\\p{XDigit}+");
            server.stop();
            server.start(file.getFirst()).awaitReady();
            assertThat(api.read("billing")).contains("password=sesame");
            assertThat(server.log()).contains("Starting AOT-processed").doesNotContain("without Spring AOT", "sesame",
                    "cannot decrypt", MotoServer.SECRET_ACCESS_KEY, Files.readString(directory.resolve("secret-id")));
            server.stop();

            restoresWhileVaultIsSealed(vault, transit, server.adminPassword());
        }
    }

    private static String move(MemberApi api, String provider, List<String> from, List<String> to) {
        api.member().stop();
        api.member().start(Stream.of(from, to, List.of("roster.secrets.provider=" + provider)).flatMap(List::stream)
                .toArray(String[]::new)).awaitReady();
        assertThat(api.read("billing")).contains("password=sesame");
        return api.rotateMasterKey();
    }

    private void restoresWhileVaultIsSealed(VaultServer vault, List<String> transit, String password)
            throws IOException {
        vault.seal();
        String from = "--from=" + directory.resolve("backups");
        Path data = directory.resolve("restored");
        succeed("backups", "verify", from);
        succeed("backups", "fetch", "one.backup", from);
        succeed("restore", "one.backup", "--roster.data-dir=" + data);
        try (RosterProcess restored = RosterProcess.builder().dataDirectory(data).build()) {
            MemberApi api = MemberApi.of(restored.start(transit.toArray(String[]::new)).awaitReady(), password);
            String sealed = "the master key is unavailable: Vault at " + vault.uri() + " is sealed";
            assertThat(api.read("billing")).contains("secrets-unavailable", sealed);
            assertThat(restored.log()).contains(sealed);
            assertThat(failing(api)).containsExactly("sealed");
            String[] doctor = Stream
                    .concat(Stream.of("doctor", "--server.port=0", "--url=" + restored.address(), tokenOption(api)),
                            transit.stream().map("--"::concat))
                    .toArray(String[]::new);
            assertThat(ServerCommand.run(directory, PATIENCE, doctor).output().replaceAll("\\s+", " "))
                    .containsSubsequence(sealed, "on member-1, " + sealed);

            vault.unseal();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(failing(api)).isEmpty());
            assertThat(api.read("billing")).contains("password=sesame");
            assertThat(data.resolve(MasterKeys.FILE)).doesNotExist();
        }
    }

    @Test
    void aMemberThatRestartsWhileVaultHangsServesDiscoveryAndDeliversSecretsAfterwards() throws IOException {
        try (VaultServer vault = new VaultServer(directory.resolve("vault"))) {
            List<String> transit = transit(vault);
            try (RosterCluster cluster = RosterCluster.start(3,
                    builder -> transit
                            .forEach(setting -> builder.property(setting.split("=")[0], setting.split("=")[1])))) {
                MemberApi leader = MemberApi.of(cluster.awaitLeader(), cluster.adminPassword());
                MemberApi restarted = new MemberApi(cluster.followers().getFirst(), leader.token());
                MemberApi unread = new MemberApi(cluster.followers().getLast(), leader.token());
                leader.publish("billing", 0, "password={secret}sesame");
                // Each member tries the new data key, and then caches it.
                await().atMost(PATIENCE).until(() -> vault.requests("update", "transit/decrypt/") >= 6);
                leader.publish("plain", 0, "color=blue");

                vault.freeze();
                restarted.member().stop();
                restarted.member().restart();
                assertThat(restarted.read("billing")).contains("secrets-unavailable", "did not respond");
                assertThat(restarted.read("plain")).contains("color=blue");
                assertThat(failing(restarted)).containsExactly("timeout");
                assertThat(unread.read("billing")).contains("password=sesame");
                assertThat(cluster.members()).allMatch(RosterProcess::isReady);

                watchesOutliveTheOutage(vault, leader, restarted);
            }
        }
    }

    private static void watchesOutliveTheOutage(VaultServer vault, MemberApi leader, MemberApi restarted)
            throws IOException {
        try (RosterClient client = restarted.client()) {
            List<String> received = new CopyOnWriteArrayList<>();
            var billing = client.watch().importConfig("billing", () -> {});
            client.watch().config("plain", state -> received.add(state.item().content()));
            var orders = client.watch().service("orders");
            await("the stream").atMost(PATIENCE).until(() -> orders.current().isPresent() && !received.isEmpty());
            assertThat(billing.denial()).isEmpty();

            leader.publish("plain", 1, "color={secret}red");
            leader.require("PUT", "/api/v1/namespaces/default/services/orders/instances/a",
                    "{\"host\": \"127.0.0.1\", \"port\": 1, \"persistent\": true}");
            await("the instance").atMost(PATIENCE).until(() -> orders.current().orElseThrow().instances().size() == 1);

            vault.thaw();
            assertThat(billing.await(PATIENCE).orElseThrow().item().content()).isEqualTo("password=sesame");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(received).containsExactly("color=blue", "color=red"));
        }
    }

    private List<String> transit(VaultServer vault) throws IOException {
        VaultServer.AppRole role = vault.appRole(vault.transitPolicy(), Map.of());
        return Stream.of("address=" + vault.uri(), "auth=approle", "role=" + role.roleId(),
                "credential-file=" + Files.writeString(directory.resolve("secret-id"), role.secretId()))
                .map("roster.secrets.transit."::concat).toList();
    }

    private static List<String> failing(MemberApi api) {
        return Pattern.compile("roster_config_master_keys_failing\\{.*cause=\"([a-z_]+)\".*} 1")
                .matcher(api.require("GET", "/actuator/prometheus", "")).results().map(found -> found.group(1))
                .toList();
    }

    private String tokenOption(MemberApi api) throws IOException {
        return "--token-file=" + Files.writeString(directory.resolve("token"), api.token());
    }

    private void succeed(String... arguments) {
        ServerCommand command = ServerCommand.run(directory, PATIENCE, arguments);
        assertThat(command.exitCode()).as(command.output()).isZero();
    }
}
