package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Debian's PostgreSQL with a new database on a free loopback port. Every login needs its password. */
public final class Postgres implements AutoCloseable {

    private static final String ADMIN = "postgres";
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    /** PostgreSQL does not run as root. */
    private final boolean root = "root".equals(System.getProperty("user.name"));
    private final int port = FreePorts.next();
    private final Path directory;
    private final Path programs;
    private final Process server;

    /** What a program has printed. */
    record Result(boolean succeeded, String output) {}

    /** Starts it in an empty directory that other users can reach. */
    public Postgres(Path directory) throws IOException, InterruptedException {
        Tools.require("pg_ctlcluster");
        this.directory = directory;
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            programs = versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb"))).findAny().orElseThrow();
        }
        Path password = Files.writeString(directory.resolve("password"), ADMIN);
        if (root) {
            for (Path path : List.of(directory, password)) {
                Files.setOwner(path,
                        directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(ADMIN));
            }
        }
        Result created = finish(program("initdb", "--pgdata=data", "--username=" + ADMIN, "--pwfile=password",
                "--auth=scram-sha-256", "--no-locale", "--no-sync"));
        assertThat(created.succeeded()).as(created.output()).isTrue();
        Path log = directory.resolve("log");
        server = program("postgres", "-D", "data", "-h", "127.0.0.1", "-p", String.valueOf(port), "-k", "", "-F")
                .redirectOutput(log.toFile()).start();
        await().atMost(Application.PATIENCE)
                .until(() -> !server.isAlive() || run(ADMIN, ADMIN, "select 1").succeeded());
        assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    /** Runs statements as the administrator, and returns the rows. */
    public List<String> sql(String statements) throws IOException, InterruptedException {
        Result result = run(ADMIN, ADMIN, statements);
        assertThat(result.succeeded()).as(result.output()).isTrue();
        return result.output().lines().toList();
    }

    Result run(String user, String password, String statements) throws IOException, InterruptedException {
        ProcessBuilder psql = program("psql", "-XAtqw", "-h", "127.0.0.1", "-p", String.valueOf(port), "-U", user, "-d",
                "postgres", "-c", statements);
        psql.environment().put("PGPASSWORD", password);
        return finish(psql);
    }

    private ProcessBuilder program(String name, String... arguments) {
        List<String> command = new ArrayList<>();
        if (root) {
            command.addAll(List.of("setpriv", "--reuid=" + ADMIN, "--regid=" + ADMIN, "--clear-groups"));
        }
        command.add(programs.resolve(name).toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private static Result finish(ProcessBuilder program) throws IOException, InterruptedException {
        Process process = program.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor() == 0, output);
    }

    /** Waits until all clients have disconnected, so stop them first. */
    @Override
    public void close() {
        server.destroy();
        server.onExit().join();
    }
}
