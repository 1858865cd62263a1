package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.cluster.BackupStatus;
import dev.roster.api.cluster.StoredBackup;
import dev.roster.api.kv.KeyEntry;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * From a schedule to a bucket, and back into a file. The server reaches the bucket by its own name over TLS with a session token, and
 * commands by its path. With {@code -Droster.backup.long=true} there are three members, whose leader is killed, the storage is away for
 * a while, and a new server begins with the file.
 */
@Tag("long")
class ScheduledBackupIT {
    private static final boolean LONG = Boolean.getBoolean("roster.backup.long");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int INTERVAL_SECONDS = LONG ? 5 : 2;
    private static final String PREFIX = "daily copies/eu+1";
    private static final String PLACE = "s3://backups/" + PREFIX;

    @TempDir
    private Path folder;
    private S3Server s3;
    private RosterCluster cluster;
    private Path objects;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final Set<Instant> taken = new TreeSet<>();

    @AfterEach
    void end() {
        http.shutdownNow();
        if (cluster != null) {
            cluster.close();
        }
        if (s3 != null) {
            s3.close();
        }
    }

    @Test
    void keepsVerifiedBackupsInABucketAndGetsTheNewestBack() throws Exception {
        start();
        Thread writer = Thread.ofPlatform().daemon().start(this::write);
        try {
            await("writes are acknowledged").atMost(PATIENCE).until(() -> !acknowledged.isEmpty());
            keepsTheNewestThree();
            noticesDamage();
            showsThemInTheConsole();
            if (LONG) {
                goesOnWithAnotherLeader();
                outlastsADeadStorage();
            }
        } finally {
            writer.interrupt();
            writer.join();
        }
        assertThat(taken.stream().map(time -> time.getEpochSecond() / INTERVAL_SECONDS)).doesNotHaveDuplicates();
        assertThat(cluster.members()).allSatisfy(
                member -> assertThat(member.log()).doesNotContain(S3Server.SECRET_KEY, "the-session"));
        String token = cluster.token();
        if (LONG) {
            takesOneFromOutside(token);
        }
        cluster.close();
        cluster = null;

        long revision = fetchNewest();
        assertThat(acknowledged.values()).anyMatch(written -> written <= revision);
        if (LONG) {
            beginsANewServer(token, revision);
        }
    }

    private void start() throws Exception {
        s3 = new S3Server(Files.createDirectory(folder.resolve("s3")));
        objects = Files.createDirectories(s3.bucket().resolve(PREFIX));
        // They fill the first page of every listing.
        for (int other = 0; other < 1001; other++) {
            Files.writeString(objects.resolve("roster-0-" + other + ".backup"), "somebody else's");
        }
        s3.awaitReady();
        cluster = RosterCluster.start(LONG ? 3 : 1,
                member -> member.property("roster.backup.schedule", INTERVAL_SECONDS + "s")
                        .property("roster.backup.to", PLACE).property("roster.backup.keep", "3")
                        .property("roster.backup.s3.endpoint", s3.tlsEndpoint())
                        .property("roster.backup.s3.path-style", "false")
                        .property("roster.backup.s3.ca-file", s3.caFile().toString())
                        .environment("AWS_ACCESS_KEY_ID", S3Server.ACCESS_KEY)
                        .environment("AWS_SECRET_ACCESS_KEY", S3Server.SECRET_KEY)
                        .environment("AWS_SESSION_TOKEN", "the-session")
                        .jvmOptions("-Djdk.net.hosts.file=" + s3.hostsFile()));
        Files.writeString(folder.resolve("credentials"), "[default]\naws_access_key_id = " + S3Server.ACCESS_KEY
                + "\naws_secret_access_key = " + S3Server.SECRET_KEY + "\n");
    }

    private void write() {
        RosterClient client = cluster.client();
        for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
            try {
                acknowledged.put("k" + number, client.keys().put("k" + number, "k" + number).revision());
            } catch (RosterException e) {
                // Not acknowledged, so nothing is promised.
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private String get(RosterProcess member, String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(member.address().resolve(path))
                .header("Authorization", "Bearer " + cluster.token()).build(), BodyHandlers.ofString()).body();
    }

    private BackupStatus statusAt(RosterProcess member) throws IOException, InterruptedException {
        BackupStatus status = JsonMapper.shared().readValue(get(member, "/api/v1/cluster/backups"), BackupStatus.class);
        status.backups().stream().filter(backup -> backup.state().equals("verified"))
                .forEach(backup -> taken.add(backup.time()));
        return status;
    }

    /** Asks a follower, if there is one. */
    private BackupStatus awaitStatus(String what, Predicate<BackupStatus> wanted) {
        RosterProcess asked = cluster.followers().stream().findFirst().orElseGet(cluster::awaitLeader);
        return await(what).atMost(PATIENCE).until(() -> statusAt(asked), wanted);
    }

    private void keepsTheNewestThree() {
        StoredBackup first = awaitStatus("the first is there", status -> status.total() > 0).backups().getLast();
        BackupStatus later = awaitStatus("it has gone",
                status -> status.backups().stream().noneMatch(backup -> backup.name().equals(first.name())));

        assertThat(later.backups()).hasSize(3).allMatch(backup -> backup.state().equals("verified"));
        assertThat(objects.resolve(first.name())).doesNotExist();
        assertThat(objects.resolve("roster-0-0.backup")).exists();
    }

    /** The server checks one of the two older backups that stay. Each one is damaged until it has found one, so none slips by. */
    private void noticesDamage() throws Exception {
        Set<String> damaged = new HashSet<>();
        BackupStatus told = awaitStatus("damage is told", status -> {
            status.backups().stream().limit(2).map(StoredBackup::name).filter(damaged::add).forEach(this::damage);
            return status.backups().stream().anyMatch(backup -> backup.state().equals("damaged"));
        });

        assertThat(told.backups()).filteredOn(backup -> backup.state().equals("damaged"))
                .allMatch(backup -> damaged.contains(backup.name()));
        assertThat(cluster.awaitLeader().log()).contains("is damaged: its SHA-256 does not match the original");
        awaitStatus("a sound one follows", status -> !damaged.contains(status.backups().getFirst().name()));
    }

    private void showsThemInTheConsole() throws Exception {
        RosterProcess asked = cluster.members().getLast();
        try (ConsoleVisitor admin = new ConsoleVisitor(asked.address(), SSLContext.getDefault())) {
            admin.signIn("admin", cluster.adminPassword());

            assertThat(admin.open("/console/cluster").body()).contains(PLACE, "The newest 3", "Verified", "roster-2");
        }
    }

    private void damage(String name) {
        try (FileChannel file = FileChannel.open(objects.resolve(name), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap("rot".getBytes(StandardCharsets.US_ASCII)), file.size() / 2);
        } catch (NoSuchFileException e) {
            // Deleted since it was listed.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void goesOnWithAnotherLeader() {
        RosterProcess leader = cluster.awaitLeader();
        String killed = cluster.id(leader);
        leader.kill();

        awaitStatus("another member has taken one",
                status -> status.lastRun() != null && status.lastRun().backup() != null
                        && !status.lastRun().member().equals(killed));
    }

    private void outlastsADeadStorage() throws Exception {
        s3.stop();
        BackupStatus failing = awaitStatus("the failure is told", status -> status.lastRun().failures() > 0);
        int before = acknowledged.size();
        await("writes go on").atMost(PATIENCE).until(() -> acknowledged.size() > before + 10);

        assertThat(failing.lastRun().problem()).startsWith(s3.tlsEndpoint());
        assertThat(get(cluster.awaitLeader(), "/actuator/prometheus"))
                .containsPattern("roster_backup_runs_total\\{.*outcome=\"failed\".*} [1-9]")
                .contains("roster_backup_overdue_seconds");
        s3.start();
        awaitStatus("it is tried again", status -> status.lastRun().failures() == 0);
    }

    private void takesOneFromOutside(String token) throws IOException {
        Files.writeString(folder.resolve("token"), token);
        Files.writeString(folder.resolve("wrong"),
                "aws_access_key_id=" + S3Server.ACCESS_KEY + "\naws_secret_access_key=wrong\n");

        ServerCommand job = backups("take", "--to=s3://backups/job", "--url=" + cluster.awaitLeader().address(),
                "--token-file=token");
        ServerCommand wrongKey = backups("list", "--from=s3://backups/job", "--s3-credentials-file=wrong");
        ServerCommand untrusted = backups("list", "--from=s3://backups/job", "--s3-endpoint=" + s3.tlsEndpoint());

        assertThat(job.output()).contains("is in s3://backups/job and verified");
        assertThat(wrongKey.output()).contains("answered 403", "SignatureDoesNotMatch");
        assertThat(untrusted.output()).contains("has no certificate that is trusted");
    }

    private ServerCommand backups(String action, String... arguments) {
        return ServerCommand.run(folder,
                Stream.concat(Stream.of("backups", action, "--s3-endpoint=" + s3.plainEndpoint(),
                        "--s3-credentials-file=credentials"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Returns its revision. */
    private long fetchNewest() {
        ServerCommand fetch = backups("fetch", "newest.backup", "--from=" + PLACE);
        Matcher said = Pattern.compile("revision (\\d+)").matcher(fetch.output());
        assertThat(fetch.exitCode() == 0 && said.find()).as(fetch.output()).isTrue();
        return Long.parseLong(said.group(1));
    }

    private void beginsANewServer(String token, long revision) {
        ServerCommand restore = ServerCommand.run(folder, "restore", "newest.backup");
        assertThat(restore.exitCode()).as(restore.output()).isZero();

        try (RosterProcess restored = RosterProcess.builder().dataDirectory(folder.resolve("data")).build().start()
                .awaitReady();
                RosterClient client = RosterClient.builder().address(restored.address().toString())
                        .credentials(Credentials.token(token)).build()) {
            acknowledged.forEach((key, written) -> assertThat(client.keys().find(key).map(KeyEntry::value)).as(key)
                    .isEqualTo(written <= revision ? Optional.of(key) : Optional.empty()));
        }
        System.out.printf("%d backups were seen; the newest has revision %d and %d of %d acknowledged writes%n",
                taken.size(),
                revision, acknowledged.values().stream().filter(written -> written <= revision).count(),
                acknowledged.size());
    }
}
