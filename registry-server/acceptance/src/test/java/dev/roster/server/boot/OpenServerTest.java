package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ReadsOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

@ReadsOutput
class OpenServerTest {

    @Test
    void servesThisMachineWithoutCredentialsButNoForeignPage(@TempDir Path directory, CapturedOutput output) {
        try (ConfigurableApplicationContext context = RosterServer.builder().run("--roster.security.enabled=false",
                "--server.port=0", "--logging.level.roster.start=info", "--roster.data-dir=" + directory)) {
            int port = ((WebServerApplicationContext) context).getWebServer().getPort();

            assertThat(request(port, "localhost:" + port)).startsWith("HTTP/1.1 200 ")
                    .contains("\"name\":\"(anonymous)\",\"role\":\"admin\"");
            assertThat(request(port, "127.0.0.1:" + port)).startsWith("HTTP/1.1 200 ");
            assertThat(request(port, "rebound.example")).startsWith("HTTP/1.1 400 ").contains("malformed-request");
            refusesPagesOfOtherSites(port);
            assertThat(output).contains("Roster is ready", "security is off", "http://127.0.0.1:" + port,
                    directory.toString());
            assertThat(directory.resolve("admin-password")).doesNotExist();
        }
    }

    /** As a page sends an archive by {@code fetch(url, {method: "POST", mode: "no-cors", body: new Blob([zip])})}. */
    private static void refusesPagesOfOtherSites(int port) {
        String own = "localhost:" + port;
        String item = "/api/v1/namespaces/default/configs/x";
        for (String foreign : List.of("Origin: https://evil.example\r\nSec-Fetch-Site: cross-site",
                "Origin: https://evil.example", "Origin: null", "Origin: http://localhost:1",
                "Origin: http://localhost:1\r\nSec-Fetch-Site: same-site", "Sec-Fetch-Site: cross-site")) {
            for (String[] call : new String[][]{{"GET", "/api/v1/identity"}, {"GET", "/api/v1/cluster/backup"},
                    {"GET", "/actuator/prometheus"}, {"GET", item}, {"DELETE", item},
                    {"POST", "/api/v1/namespaces/default/config-imports"},
                    {"POST", "/api/v1/cluster/restore?confirm=replace-everything"}, {"POST", "/api/v1/watch"}}) {
                String body = call[0].equals("POST") ? "Content-Length: 2\r\n\r\n{}" : "\r\n";
                assertThat(request(port, call[0] + " " + call[1], own, foreign + "\r\n" + body))
                        .as("%s %s", call[1], foreign)
                        .startsWith("HTTP/1.1 403 ").contains("cross-site-request");
            }
            assertThat(request(port, "GET /actuator/health", own, foreign + "\r\n\r\n")).startsWith("HTTP/1.1 200 ");
        }
        for (String ours : List.of("Origin: http://" + own, "Origin: http://" + own + "\r\nSec-Fetch-Site: same-origin",
                "Sec-Fetch-Site: none", "Accept: */*")) {
            assertThat(request(port, "GET /api/v1/identity", own, ours + "\r\n\r\n")).as(ours)
                    .startsWith("HTTP/1.1 200 ");
        }
        assertThat(request(port, "POST /api/v1/namespaces/default/config-imports", own, "Content-Length: 2\r\n\r\n{}"))
                .startsWith("HTTP/1.1 415 ").contains("application/octet-stream");
    }

    private static String request(int port, String host) {
        return request(port, "GET /api/v1/identity", host, "\r\n");
    }

    private static String request(int port, String call, String host, String rest) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write((call + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n" + rest)
                    .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
