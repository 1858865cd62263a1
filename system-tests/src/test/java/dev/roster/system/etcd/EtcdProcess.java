package dev.roster.system.etcd;

import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** A real etcd of one member on loopback, with both versions of its API, fresh data, and authentication off. */
final class EtcdProcess implements AutoCloseable {

    private final Side side = Side.at("etcd", FreePorts.next());
    private final Path directory;
    private final Process process;

    private EtcdProcess(Path program) throws IOException {
        directory = Files.createTempDirectory("roster-test-etcd-");
        String clients = side.endpoint().toString();
        String peers = "http://127.0.0.1:" + FreePorts.next();
        ProcessBuilder command = new ProcessBuilder(program.toString(), "--data-dir=" + directory.resolve("data"),
                "--enable-v2=true", "--bcrypt-cost=4", "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients, "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers, "--initial-cluster=default=" + peers);
        command.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        process = command.redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly, "kill-etcd"));
    }

    /** Starts one, and waits until it has elected itself. */
    static EtcdProcess start() {
        try {
            EtcdProcess etcd = new EtcdProcess(Tools.require("etcd"));
            await("etcd, whose log is in " + etcd.directory).atMost(Duration.ofMinutes(1))
                    .failFast(() -> !etcd.process.isAlive()).ignoreExceptions()
                    .until(() -> etcd.side.http("GET", "/health", "").statusCode() == 200);
            return etcd;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Side side() {
        return side;
    }

    @Override
    public void close() {
        Processes.kill(process);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
