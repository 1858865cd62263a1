package dev.roster.console.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** The gateway against a server whose answers are scripted. */
class ClientGatewayTest {
    private static final String ISSUED = """
            {"secret": "rst_abc", "token": {"id": "t1", "user": "mira", "role": "editor", "description": "console",
            "createdAt": "2026-11-21T09:00:00Z", "expiresAt": "2026-11-21T21:00:00Z"}}""";
    private static final String ITEM = """
            {"namespace": "default", "name": "a", "format": "yaml", "content": "", "version": 2, "contentHash": "00",
            "publishedAt": "2026-11-21T09:00:00Z", "publishedBy": "mira", "revision": 7}""";
    private static final ApiCall PUBLISH = ApiCall.put("/namespaces/default/configs/a")
            .body(new PublishRequest(ConfigFormat.YAML, "", null));

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> browsers = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private ClientGateway gateway;
    private volatile int status = 200;
    private volatile String body = "";
    private volatile String retryAfter = "";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        gateway = new ClientGateway(
                new ServerLink.Remote(URI.create("http://127.0.0.1:" + server.getAddress().getPort()), null));
    }

    @AfterEach
    void stop() {
        gateway.destroy();
        server.stop(0);
    }

    @Test
    void exchangesAPasswordForAToken() {
        body = ISSUED;

        IssuedToken issued = gateway.signIn("mira", "pässword:x", Duration.ofHours(12));

        assertThat(issued.token().role()).isEqualTo(Role.EDITOR);
        String basic = Base64.getEncoder().encodeToString("mira:pässword:x".getBytes(StandardCharsets.UTF_8));
        assertThat(requests).containsExactly("GET /api/v1/identity Basic " + basic + " - -",
                "POST /api/v1/tokens Basic " + basic + " - -");
    }

    @Test
    void asksInTheNameOfOneUserAtATime() {
        body = "{\"revision\": 1, \"items\": []}";

        gateway.api(new AccessToken("rst_one")).tell(ApiCall.get("/namespaces"));
        gateway.api(new AccessToken("rst_two"))
                .tell(ApiCall.get("/namespaces/ns/applications").query("limit", 10).query("cursor", "c/d"));
        gateway.api(null)
                .tell(ApiCall.get("/namespaces/ns/applications").query("limit", 10).query("cursor", null));

        assertThat(requests).containsExactly("GET /api/v1/namespaces Bearer rst_one - -",
                "GET /api/v1/namespaces/ns/applications?limit=10&cursor=c%2Fd Bearer rst_two - -",
                "GET /api/v1/namespaces/ns/applications?limit=10 null - -");
    }

    @Test
    void saysWhereTheBrowserIs() {
        body = "{\"name\": \"mira\", \"role\": \"editor\"}";
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setRemoteAddr("192.0.2.7");

        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            gateway.anonymous();
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
        gateway.anonymous();

        assertThat(browsers).containsExactly("192.0.2.7", "");
    }

    @Test
    void showsThePasswordWithTheCallItself() {
        body = "{\"revision\": 1, \"items\": []}";

        gateway.api("mira", "a password").tell(ApiCall.get("/namespaces"));

        assertThat(requests).singleElement().asString().startsWith("GET /api/v1/namespaces Basic ");
    }

    @Test
    void namesTheVersionThatAPublicationReplaces() {
        body = ITEM;
        Api api = gateway.api(new AccessToken("rst_one"));

        api.tell(PUBLISH.replacing(1));
        api.tell(PUBLISH.replacing(0));

        assertThat(requests).containsExactly("PUT /api/v1/namespaces/default/configs/a Bearer rst_one \"1\" -",
                "PUT /api/v1/namespaces/default/configs/a Bearer rst_one - *");
    }

    @Test
    void passesARefusalOn() {
        problem(412, "version-mismatch");

        assertThatThrownBy(() -> gateway.api(null).tell(PUBLISH.replacing(1)))
                .isInstanceOfSatisfying(RefusedException.class, e -> {
                    assertThat(e.status()).isEqualTo(412);
                    assertThat(e.is("version-mismatch")).isTrue();
                    assertThat(e.retryAfter()).isEmpty();
                });
    }

    @Test
    void passesOnHowLongToWait() {
        problem(429, "too-many-requests");
        retryAfter = "42";

        assertThatThrownBy(() -> gateway.signIn("mira", "x", Duration.ofHours(1)))
                .isInstanceOfSatisfying(RefusedException.class, e -> {
                    assertThat(e.status()).isEqualTo(429);
                    assertThat(e.retryAfter()).contains(Duration.ofSeconds(42));
                });
    }

    @Test
    void tellsAServerThatIsAwayFromOneThatRefuses() {
        server.stop(0);

        assertThatThrownBy(() -> gateway.api(null).tell(ApiCall.get("/cluster"))).isInstanceOfSatisfying(
                ServerAwayException.class,
                e -> assertThat(e.outcomeUnknown()).isFalse());
    }

    @Test
    void saysThatAChangeMayHaveBeenMade() {
        status = -1;

        assertThatThrownBy(() -> gateway.api(null).tell(PUBLISH.replacing(1))).isInstanceOfSatisfying(
                ServerAwayException.class,
                e -> assertThat(e.outcomeUnknown()).isTrue());
    }

    @Test
    void findsOutWhetherSecurityIsOff() {
        body = "{\"name\": \"anonymous\", \"role\": \"admin\"}";
        assertThat(gateway.anonymous())
                .hasValueSatisfying(identity -> assertThat(identity.role()).isEqualTo(Role.ADMIN));

        problem(401, "unauthenticated");
        assertThat(gateway.anonymous()).isEmpty();
    }

    @Test
    void hidesSecrets() {
        assertThat(new AccessToken("rst_abc")).hasToString("AccessToken[***]");
    }

    private void problem(int wanted, String code) {
        status = wanted;
        body = """
                {"type": "https://roster.dev/problems/%2$s", "title": "x", "status": %1$d, "detail": "d", "instance": "/",
                "code": "%2$s", "violations": []}""".formatted(wanted, code);
    }

    private void answer(HttpExchange exchange) throws IOException {
        browsers.add(String.valueOf(exchange.getRequestHeaders().getFirst("X-Forwarded-For")).replace("null", ""));
        exchange.getRequestBody().readAllBytes();
        var headers = exchange.getRequestHeaders();
        requests.add("%s %s %s %s %s".formatted(exchange.getRequestMethod(), exchange.getRequestURI(),
                headers.getFirst("Authorization"), headers.getOrDefault("If-Match", List.of("-")).getFirst(),
                headers.getOrDefault("If-None-Match", List.of("-")).getFirst()));
        try (exchange) {
            if (status < 0) {
                return;
            }
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().set("Retry-After", retryAfter);
            }
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
