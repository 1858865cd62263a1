package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.store.raft.transport.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that the chart's pods run, above all when things are not as they should be. */
class PodCommandsTest {

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @Test
    void readyNamesEachServerAndWaitsIfWanted() throws IOException {
        AtomicInteger asked = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/actuator/health/writers", exchange -> {
            exchange.sendResponseHeaders(asked.incrementAndGet() > 2 ? 200 : 503, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            String silent = "http://127.0.0.1:" + FreePorts.next();

            assertThat(run("ready --url=" + url + "," + url + "/other," + silent)).isEqualTo(1);
            assertThat(said.toString(UTF_8)).contains(url + " is not ready", "/other answers 404",
                    silent + " does not respond");
            assertThat(run("ready --wait=60 --url=" + url)).isZero();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void applySaysWhyItWaits() throws IOException {
        Path file = Files.writeString(folder.resolve("shop.yaml"), "namespaces: {}");

        assertThat(run("apply " + file + " --wait=5 --token-file=" + Files.writeString(folder.resolve("token"), "a")
                + " --url=http://127.0.0.1:" + FreePorts.next())).isEqualTo(1);

        assertThat(said.toString(UTF_8)).contains("trying again in 7 s: No server responds");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ready --url=roster                                                   | --url=roster is not a server URL
            shrink --remove=b=127.0.0.1:2                                        | --keep is missing
            shrink --keep=a --remove=b=127.0.0.1:2                               | expected name=host:port
            shrink --keep=a=127.0.0.1:1 --remove=a=127.0.0.1:2                   | name a member twice
            shrink --keep=a=127.0.0.1:1 --remove=b=127.0.0.1:2 --certificates=no | --certificates=no is not a folder with tls.crt
            """)
    void refuses(String line, String reason) {
        assertThat(run(line)).isEqualTo(1);
        assertThat(said.toString(UTF_8)).contains(reason);
    }

    @Test
    void shrinkFailsWhereMembersAreSilent() {
        String line = "shrink --wait=0 --if-running=true --keep=a=127.0.0.1:%d --remove=b=127.0.0.1:%d"
                .formatted(FreePorts.next(), FreePorts.next());

        assertThat(run(line)).isEqualTo(1);
        assertThat(said.toString(UTF_8)).contains("responds", "do not stop them");
        assertThat(run(line + " --certificates=" + folder)).as("also without their certificate").isEqualTo(1);
    }

    @Test
    void adminPasswordSaysItWhereItWasMade() throws IOException {
        assertThat(run("admin-password --roster.data-dir=" + folder)).isEqualTo(1);
        said.reset();
        Files.writeString(folder.resolve("admin-password"), "made up\n");

        assertThat(run("admin-password --roster.data-dir=" + folder)).isZero();
        assertThat(said.toString(UTF_8)).isEqualToIgnoringNewLines("made up");
    }

    private int run(String line) {
        PrintStream stream = new PrintStream(said, true, UTF_8);
        return new OperatorCommand(stream, stream).run(line.split(" "));
    }
}
