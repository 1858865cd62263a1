package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.registry.DrainResult;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.system.Tools;
import dev.roster.system.cloud.SharedRoster;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real nginx serves from the upstream that the command {@code render} makes of the sample, while every backend is replaced. It
 * tries no second backend and the callers try nothing again, so each request to one that has gone is counted.
 */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("long")
class RenderedUpstreamIT {
    private static final Path SAMPLE = Path.of("../config-samples/rendered-files/nginx");
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String NAMESPACE = "rendered-upstream";
    private static final int BACKENDS = 3;
    private static final int CALLERS = 4;
    private static final int ROUNDS = Boolean.getBoolean("roster.render.long") ? 10 : 1;

    private final int port = FreePorts.next();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Map<String, Integer> served = new ConcurrentSkipListMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    @TempDir
    Path directory;

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    @Test
    void noRequestFailsThroughARollingRestart(SharedRoster roster) throws Exception {
        Path nginx = Tools.require("nginx");
        RosterClient client = roster.process().client().inNamespace(NAMESPACE);
        List<HttpServer> backends = new ArrayList<>();
        for (int i = 0; i < BACKENDS; i++) {
            backends.add(backend(client, i, 0));
        }
        startNginx(nginx);
        JavaProcess render = startRender(roster, nginx);
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(render.output()).contains("written and reloaded"));
        await("nginx has no worker of before").atMost(PATIENCE).during(Duration.ofMillis(500)).ignoreExceptions()
                .until(() -> request().startsWith("HTTP/1.1 200"));

        AutoCloseable callers = startCallers();
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < BACKENDS; i++) {
                awaitServed(i, round - 1);
                DrainResult drain = client.registry().drain("orders", "orders-" + i, Duration.ofSeconds(25));
                assertThat(drain.outcome()).as(render::output).isEqualTo(DrainResult.Outcome.ACKNOWLEDGED);
                assertThat(drain.subscribers()).isOne();
                backends.get(i).stop(0);
                client.registry().deregister("orders", "orders-" + i);
                backends.set(i, backend(client, i, round));
                awaitServed(i, round);
            }
        }
        callers.close();

        System.out.printf("nginx through %d restarts: %d requests answered, %d failed, %d reloads; by backend: %s%n",
                ROUNDS * BACKENDS, served.values().stream().mapToInt(Integer::intValue).sum(), failures.size(),
                render.output().lines().filter(line -> line.contains("reloaded")).count(), served);
        assertThat(failures).as(render::output).isEmpty();
        assertThat(served).hasSize(BACKENDS * (ROUNDS + 1));
    }

    /** Starts one on a new port, and registers it. */
    private HttpServer backend(RosterClient client, int number, int round) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        byte[] name = name(number, round).getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, name.length);
                exchange.getResponseBody().write(name);
            }
        });
        server.start();
        opened.add(() -> server.stop(0));
        client.registry().register("orders", "orders-" + number, new InstanceRegistration("127.0.0.1",
                server.getAddress().getPort(), null, Duration.ofMinutes(10), null, null));
        return server;
    }

    private static String name(int number, int round) {
        return number + "." + round;
    }

    private void awaitServed(int number, int round) {
        await().atMost(PATIENCE).until(() -> served.getOrDefault(name(number, round), 0) >= 20);
    }

    private void startNginx(Path program) throws IOException {
        Files.writeString(directory.resolve("upstream.conf"), "upstream orders { server 127.0.0.1:1 down; }");
        Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                pid nginx.pid;
                events {}
                http {
                    access_log off;
                    client_body_temp_path temp;
                    proxy_temp_path temp;
                    fastcgi_temp_path temp;
                    uwsgi_temp_path temp;
                    scgi_temp_path temp;
                    include upstream.conf;
                    server {
                        listen 127.0.0.1:%d;
                        location / {
                            proxy_pass http://orders;
                            proxy_next_upstream off;
                        }
                    }
                }
                """.formatted(port));
        Process nginx = new ProcessBuilder(program.toString(), "-e", "stderr", "-p", directory + "/", "-c",
                "nginx.conf")
                .redirectErrorStream(true).redirectOutput(directory.resolve("nginx.log").toFile()).start();
        opened.add(() -> {
            nginx.destroy();
            nginx.waitFor();
        });
        await().atMost(PATIENCE).failFast(() -> !nginx.isAlive())
                .until(() -> Files.exists(directory.resolve("nginx.pid")));
    }

    private JavaProcess startRender(SharedRoster roster, Path nginx) throws IOException {
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.copy(SAMPLE.resolve("orders.conf.ftl"), files.resolve("orders.conf.ftl"));
        String definition = Files.readString(SAMPLE.resolve("orders.yaml"))
                .replaceFirst("(?m)^to: .*", "to: ../upstream.conf").replace("nginx -t", nginx + " -t")
                .replaceFirst("(?m)^reload: .*", "reload: " + nginx + " -e stderr -p ../ -c nginx.conf -s reload");
        Files.writeString(files.resolve("orders.yaml"), definition);
        Path token = Files.writeString(directory.resolve("token"), roster.process().issueToken(Role.READER));
        JavaProcess render = JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-jar", ServerCommand.jar(), "render", files.toString(), "--url=" + roster.process().address(),
                        "--namespace=" + NAMESPACE, "--token-file=" + token));
        opened.add(render);
        return render;
    }

    private AutoCloseable startCallers() {
        AtomicBoolean calling = new AtomicBoolean(true);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            threads.add(Thread.ofPlatform().start(() -> call(calling)));
        }
        AutoCloseable stop = () -> {
            calling.set(false);
            for (Thread thread : threads) {
                thread.join();
            }
        };
        opened.add(stop);
        return stop;
    }

    private void call(AtomicBoolean calling) {
        while (calling.get()) {
            try {
                String answer = request();
                if (answer.startsWith("HTTP/1.1 200")) {
                    served.merge(answer.substring(answer.indexOf("\r\n\r\n") + 4), 1, Integer::sum);
                } else {
                    failures.add(answer.lines().findFirst().orElse("no answer"));
                }
                // Waits for nothing, it paces the load: each request takes two local ports, which stay taken for a minute.
                Thread.sleep(10);
            } catch (IOException | InterruptedException e) {
                failures.add(e.toString());
            }
        }
    }

    /** By a socket, since the JDK's clients repeat a GET that fails. */
    private String request() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
