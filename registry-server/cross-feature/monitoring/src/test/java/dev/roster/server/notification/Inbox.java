package dev.roster.server.notification;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A receiver on a port of its own, which keeps what it gets. One that is called {@code silent} never answers; the bodies
 * of {@code stalling} and {@code endless} never end. Unlike a chat, it checks neither the message nor its signature.
 */
final class Inbox implements AutoCloseable {
    private Set<EventType> events = EventType.defaults();
    record Post(String path, String query, Map<String, List<String>> headers, String body) {
        JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }
    }

    final List<Post> posts = new CopyOnWriteArrayList<>();
    volatile int status = 204;
    volatile String body = "";
    volatile Map<String, String> headers = Map.of();
    private final HttpServer server;

    Inbox() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            Map<String, List<String>> given = new HashMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> given.put(name.toLowerCase(Locale.ROOT), values));
            posts.add(new Post(exchange.getRequestURI().getPath(), exchange.getRequestURI().getRawQuery(), given,
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            headers.forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : 0);
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        server.createContext("/silent", _ -> {});
        server.createContext("/stalling", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        server.createContext("/endless", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[1024]);
            }
        });
        server.start();
    }

    /** Sets the events of the receivers that are created from now on. */
    void subscribe(EventType type) {
        events = Set.of(type);
    }

    Receiver receiver(String name, Receiver.Format format, String... secrets) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + name + "/t0ken?key=t0ken");
        boolean isBot = format == Receiver.Format.DINGTALK || format == Receiver.Format.FEISHU;
        return new Receiver(name, format, events, Set.of(), () -> url,
                () -> Stream.of(secrets)
                        .map(one -> (isBot ? SigningSecret.parseOfBot(one) : SigningSecret.parse(one)).orElseThrow())
                        .toList(),
                () -> Optional.of("Bearer abc"));
    }

    List<JsonNode> of(String name) {
        return posts.stream().filter(post -> post.path().startsWith("/" + name + "/")).map(Post::json).toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
