package dev.roster.benchmarks.nacos;

import dev.roster.benchmarks.measure.Ports;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

/** A standalone Nacos 2 with its embedded Derby, in a process of its own. Its gRPC and Raft ports listen on all addresses. */
record NacosProcess(Process process, int port) implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Starts the server of an unpacked distribution, with its data and logs in another directory, and waits for it. */
    static NacosProcess start(Path distribution, Path java, Path home) throws IOException, InterruptedException {
        int port = freePorts();
        Path log = Files.createDirectories(home).resolve("output");
        Process process = new ProcessBuilder(java.toString(), "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED", "--add-opens=java.base/java.util=ALL-UNNAMED",
                "-Dnacos.standalone=true", "-Dnacos.home=" + home, "-Dnacos.server.ip=127.0.0.1", "-Duser.home=" + home,
                "-Dserver.address=127.0.0.1", "-Dserver.port=" + port,
                "-jar", distribution.resolve("target/nacos-server.jar").toString(),
                "--spring.config.additional-location=" + distribution.resolve("conf").toUri(),
                "--logging.config=" + distribution.resolve("conf/nacos-logback.xml"))
                .directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!Files.readString(log, StandardCharsets.ISO_8859_1).contains("Nacos started successfully")) {
            if (process.waitFor(Duration.ofMillis(200)) || System.nanoTime() > end) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        "Nacos has not started:\n" + Files.readString(log, StandardCharsets.ISO_8859_1));
            }
        }
        return new NacosProcess(process, port);
    }

    /** Returns a free port for which those that Nacos derives from it are free too. */
    static int freePorts() {
        return IntStream.generate(Ports::free).limit(100)
                .filter(port -> IntStream.of(port - 1000, port + 1000, port + 1001).allMatch(NacosProcess::isFree))
                .findFirst().orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
