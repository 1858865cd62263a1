package dev.roster.cli;

import dev.roster.cli.command.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * Loads the classes that commands typically need, for the launcher's class-data archive. It answers its own requests,
 * and reads none of the user's contexts or variables.
 */
final class Training {
    private static final String ITEM = """
            {"namespace": "default", "name": "orders", "format": "yaml", "content": "a: 1", "version": 1,
             "publishedAt": "2026-01-01T00:00:00Z", "publishedBy": "admin", "items": []}""";

    private Training() {}

    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        RosterCli.configureLibraries();
        RosterCli.preload();
        SSLContext.getDefault().createSSLEngine();
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread answers = new Thread(() -> answer(server));
            answers.setDaemon(true);
            answers.start();
            Path home = Files.createTempDirectory("roster-training");
            Path contexts = Files.writeString(home.resolve("contexts.json"), """
                    {"format": 3, "current": "training", "contexts": {"training":
                     {"urls": ["http://127.0.0.1:%s"], "token": "none", "issued": false, "namespace": "default"}}}"""
                    .formatted(server.getLocalPort()));
            Terminal terminal = new Terminal(System.in, System.out, System.err,
                    Map.of("ROSTER_CLI_HOME", home.toString()), false, Terminal.Time.SYSTEM);
            RosterCli.runner(terminal).run("config", "get", "orders");
            RosterCli.runner(terminal).run("config", "get", "orders", "--output=json");
            RosterCli.runner(terminal).run("config", "list");
            RosterCli.runner(terminal).run("help");
            Files.delete(contexts);
            Files.delete(home);
        }
    }

    private static void answer(ServerSocket server) {
        while (true) {
            try (Socket socket = server.accept()) {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                if (in.lines().anyMatch(String::isEmpty)) {
                    socket.getOutputStream().write(("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
                            + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n"
                            + Integer.toHexString(ITEM.length())
                            + "\r\n" + ITEM + "\r\n0\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException closed) {
                return;
            }
        }
    }
}
