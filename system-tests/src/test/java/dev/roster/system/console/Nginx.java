package dev.roster.system.console;

import static org.awaitility.Awaitility.await;

import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A real nginx in front of three members, with the configuration of the manual: only the addresses differ. */
public final class Nginx implements AutoCloseable {
    private static final Path MANUAL = Path.of("../docs/operating/load-balancer.md");

    private final int port = FreePorts.next();
    private final Path directory;
    private final Path program;
    private final boolean tls;
    private Process process;

    Nginx(Path program, Path directory, List<URI> members) throws IOException {
        this(program, directory, members, "", "");
    }

    /** Starts it with further directives for the main and the HTTP context. */
    public Nginx(Path program, Path directory, List<URI> members, String main, String http) throws IOException {
        this(program, directory, members, main, http, false);
    }

    private Nginx(Path program, Path directory, List<URI> members, String main, String http, boolean tls)
            throws IOException {
        this.tls = tls;
        this.program = program;
        this.directory = directory;
        String site = Files.readString(MANUAL).split("```nginx\n", 2)[1].split("```", 2)[0].replace("listen 80;",
                "listen 127.0.0.1:" + port + (tls ? " ssl;" : ";"));
        for (int i = 0; i < members.size(); i++) {
            site = site.replace("roster-" + (i + 1) + ":7400", members.get(i).getAuthority());
        }
        Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                pid nginx.pid;
                %s
                events {}
                http {
                    log_format members '$request_method $uri $status $upstream_addr';
                    access_log access.log members;
                    client_body_temp_path temp;
                    proxy_temp_path temp;
                    fastcgi_temp_path temp;
                    uwsgi_temp_path temp;
                    scgi_temp_path temp;
                    %s
                }
                """.formatted(main, http + site));
        start();
    }

    /** Starts one that terminates TLS. */
    public static Nginx withTls(Path program, Path directory, List<URI> members, Path certificate, Path key)
            throws IOException {
        return new Nginx(program, directory, members, "",
                "ssl_certificate %s; ssl_certificate_key %s;".formatted(certificate, key), true);
    }

    /** Starts it again after {@link #close}. */
    public void start() throws IOException {
        process = new ProcessBuilder(program.toString(), "-e", "stderr", "-p", directory + "/", "-c", "nginx.conf")
                .redirectErrorStream(true).redirectOutput(directory.resolve("nginx.log").toFile()).start();
        await().atMost(Duration.ofSeconds(60)).failFast(() -> !process.isAlive())
                .until(() -> Files.exists(directory.resolve("nginx.pid")));
    }

    public long pid() {
        return process.pid();
    }

    public URI address() {
        return URI.create((tls ? "https" : "http") + "://127.0.0.1:" + port);
    }

    /** Returns a line for each request so far: method, path, status, and the members that were tried. */
    public List<String> requests() throws IOException {
        return Files.readAllLines(directory.resolve("access.log"));
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
