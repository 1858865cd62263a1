package dev.roster.system.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Debian's Patroni with its PostgreSQL, on loopback. */
final class PatroniNode implements AutoCloseable {
    static final String USER = "Patroni";
    static final String PASSWORD = "password-of-patroni";

    /** The timeouts for etcd are Patroni's defaults, but for a faster loop. */
    private static final String CONFIGURATION = """
            scope: orders
            name: %1$s
            etcd3: {hosts: '%2$s', username: %3$s, password: %4$s}
            restapi: {listen: '127.0.0.1:%5$d', connect_address: '127.0.0.1:%5$d'}
            watchdog: {mode: 'off'}
            bootstrap:
              dcs: {ttl: 30, retry_timeout: 10, loop_wait: 2}
              initdb: [no-locale, no-sync]
            postgresql:
              listen: 127.0.0.1:%6$d
              connect_address: 127.0.0.1:%6$d
              bin_dir: %7$s
              data_dir: %8$s/data
              pgpass: %8$s/pgpass
              parameters: {unix_socket_directories: %8$s, fsync: 'off', shared_buffers: 16MB}
              basebackup: [{checkpoint: fast}, no-sync]
              pg_hba: [host all all 127.0.0.1/32 md5, host replication all 127.0.0.1/32 md5]
              authentication:
                superuser: {username: postgres, password: %4$s}
                replication: {username: replicator, password: %4$s}
            """;

    private final int port = FreePorts.next();
    private final Path programs;
    private final Path directory;
    private final Process patroni;

    /** Starts it in an empty directory that other users can reach. */
    PatroniNode(String name, Path directory, List<String> etcd) throws IOException {
        this.directory = directory;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            programs = versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb"))).findAny().orElseThrow();
        }
        Path file = Files.writeString(directory.resolve("patroni.yml"), CONFIGURATION.formatted(name,
                String.join(",", etcd), USER, PASSWORD, FreePorts.next(), port, programs, directory));
        List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            // PostgreSQL does not run as root.
            var owner = directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres");
            Files.setOwner(directory, owner);
            Files.setOwner(file, owner);
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.addAll(List.of(Tools.require("patroni").toString(), file.toString()));
        patroni = program(command).redirectOutput(directory.resolve("log").toFile()).start();
    }

    /** Returns the rows of a statement, or its error. */
    String sql(String statement) throws IOException {
        ProcessBuilder psql = program(List.of(programs.resolve("psql").toString(), "-XAtqw", "-h", "127.0.0.1", "-p",
                Integer.toString(port), "-U", "postgres", "-c", statement));
        psql.environment().put("PGPASSWORD", PASSWORD);
        return new String(psql.start().getInputStream().readAllBytes(), UTF_8).strip();
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    /** Kills Patroni and shuts its database down, so that only the expiry of its lease frees the leader's key. */
    void kill() throws IOException {
        List<ProcessHandle> children = patroni.descendants().toList();
        Processes.kill(patroni);
        children.forEach(ProcessHandle::destroy);
        // Patroni detaches PostgreSQL from itself.
        Path pidFile = directory.resolve("data/postmaster.pid");
        if (Files.exists(pidFile)) {
            ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst())).ifPresent(ProcessHandle::destroy);
            await("shutdown of PostgreSQL").atMost(ProgramCluster.TIMEOUT).until(() -> Files.notExists(pidFile));
        }
    }

    @Override
    public void close() throws IOException {
        kill();
    }

    private ProcessBuilder program(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        return builder;
    }
}
