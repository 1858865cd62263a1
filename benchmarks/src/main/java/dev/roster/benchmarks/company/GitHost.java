package dev.roster.benchmarks.company;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Serves a folder as a repository on loopback, by version 2 of Git's smart HTTP. Needs the program {@code git}. */
final class GitHost implements AutoCloseable {
    private final Path folder;
    private final HttpServer http;

    GitHost(Path folder) throws IOException {
        this.folder = folder;
        http = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/config.git",
                this::respond);
        http.start();
    }

    String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort() + "/config.git";
    }

    void commit() throws IOException, InterruptedException {
        for (String command : new String[]{"-c init.defaultBranch=main init -q", "add .",
                "-c user.name=pipeline -c user.email=pipeline@example.org commit -q -m Change"}) {
            if (git(command).waitFor() != 0) {
                throw new IOException("git " + command + " failed");
            }
        }
    }

    private Process git(String arguments) throws IOException {
        ProcessBuilder git = new ProcessBuilder(("git " + arguments).split(" ", -1)).directory(folder.toFile());
        git.environment().put("GIT_PROTOCOL", "version=2");
        git.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        return git.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean begins = exchange.getRequestMethod().equals("GET");
            Process git = git("upload-pack --stateless-rpc " + (begins ? "--advertise-refs ." : "."));
            try (OutputStream request = git.getOutputStream();
                    InputStream body = exchange.getRequestHeaders().containsKey("Content-Encoding")
                            ? new GZIPInputStream(exchange.getRequestBody())
                            : exchange.getRequestBody()) {
                body.transferTo(request);
            }
            exchange.getResponseHeaders().set("Content-Type",
                    "application/x-git-upload-pack-" + (begins ? "advertisement" : "result"));
            exchange.sendResponseHeaders(200, 0);
            git.getInputStream().transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
