package dev.roster.system.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What a cluster depends on and a test can break: a folder for backups, the data center {@code west}, and a web server. */
final class Neighbours implements AutoCloseable {
    private final Path backups;
    private final Path tokenFile;
    private final HttpServer web;
    private final RosterProcess west;
    private volatile boolean webIsBroken;
    private volatile boolean vaultIsBroken;

    /** Returns while the data center starts. */
    Neighbours(Path directory) throws IOException {
        backups = Files.createDirectory(directory.resolve("backups"));
        tokenFile = Files.writeString(directory.resolve("west.token"), "none-yet");
        web = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
        web.createContext("/v1/", this::answerAsVault);
        web.start();
        west = RosterProcess.builder().property("roster.federation.name", "west")
                .property("roster.federation.followers.east", "admin").build().start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            int whenBroken = exchange.getRequestURI().getPath().equals("/gone") ? 404 : 500;
            exchange.sendResponseHeaders(webIsBroken ? whenBroken : 204, -1);
        }
    }

    private void answerAsVault(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(vaultIsBroken ? 500 : 200, 0);
            exchange.getResponseBody().write("""
                    {"data": {"ttl": 0, "renewable": false, "data": {"password": "hunter22"},
                              "metadata": {"version": 1, "created_time": "2026-01-01T00:00:00Z"}}}""".getBytes(UTF_8));
        }
    }

    void breakTheSecretStore() {
        vaultIsBroken = true;
    }

    /** Tells a member of them. */
    void introduceTo(RosterProcessBuilder member) {
        member.property("roster.backup.to", backups.toString()).property("roster.backup.schedule", "4s")
                .property("roster.git.allowed-urls", url("/")).property("roster.git.allowed-addresses", "127.0.0.1")
                .property("roster.notifications.receivers.failing.url", url("/failing"))
                .property("roster.notifications.receivers.gone.url", url("/gone"))
                .property("roster.federation.name", "east").property("roster.federation.follows[0].name", "west")
                .property("roster.federation.follows[0].urls", west.address().toString())
                .property("roster.federation.follows[0].token-file", tokenFile.toString())
                .property("roster.federation.follows[0].services", "default:from-west");
    }

    /** Waits for the data center, and lets members follow it. */
    void openTheLink() throws IOException {
        Files.writeString(tokenFile, west.awaitReady().issueToken(Role.READER));
    }

    void killTheDataCenter() {
        west.kill();
    }

    /** From now on, one receiver of notifications is gone; the other one and the repository fail. */
    void breakTheWebServer() {
        webIsBroken = true;
    }

    String repository() {
        return url("/config.git");
    }

    String url(String path) {
        return "http://127.0.0.1:" + web.getAddress().getPort() + path;
    }

    /** Overwrites the backups that have been verified. */
    void damageBackups() throws IOException {
        try (Stream<Path> files = Files.list(backups)) {
            for (Path mark : files.filter(file -> file.toString().endsWith(".sha256")).toList()) {
                Files.writeString(Path.of(mark.toString().replace(".sha256", "")), "no backup any more");
            }
        }
    }

    /** Leaves a file where the folder was, so that nobody can make it anew. */
    void takeAwayTheStorage() throws IOException {
        Files.move(backups, backups.resolveSibling("former-backups"));
        Files.createFile(backups);
    }

    @Override
    public void close() {
        west.close();
        web.stop(0);
    }
}
