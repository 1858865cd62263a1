package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.roster.server.ServerTest;
import dev.roster.server.fixture.RawConnection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.context.support.ServletRequestHandledEvent;
import tools.jackson.databind.JsonNode;

/** The short way beside the long one, which a browser's header chooses here. Each way has a namespace of its own. */
class ShortcutsTest extends ServerTest {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final String INSTANCE = "/services/billing/instances/one";
    private static final String REGISTRATION = "{\"host\":\"10.0.0.1\",\"port\":8080,\"ttl\":\"PT10M\"}";
    private static final String DOCUMENT = "{\"format\":\"yaml\",\"content\":\"a: 1\"}";
    private static final Set<String> OF_TRANSPORT = Set.of("date", "content-length", "transfer-encoding", "connection");

    private final String shortWay = "short-" + NAMESPACES.incrementAndGet();
    private final String longWay = "long-" + NAMESPACES.get();
    private final Dispatched dispatched = new Dispatched();

    @Autowired
    private ConfigurableApplicationContext context;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private LeavingFilter departure;

    /** The paths of requests that Spring MVC has handled. */
    private static final class Dispatched implements ApplicationListener<ServletRequestHandledEvent> {
        private final Queue<String> paths = new ConcurrentLinkedQueue<>();

        @Override
        public void onApplicationEvent(ServletRequestHandledEvent event) {
            paths.add(event.getRequestUrl());
        }
    }

    private record Call(String method, String path, String body, String... headers) {}

    @BeforeEach
    void listen() {
        adminToken();
        context.addApplicationListener(dispatched);
    }

    @AfterEach
    void ceaseToListen() {
        context.removeApplicationListener(dispatched);
    }

    static Stream<Arguments> stories() {
        Call register = new Call("PUT", INSTANCE, REGISTRATION);
        Call renew = new Call("PUT", INSTANCE + "/heartbeat", "");
        Call deregister = new Call("DELETE", INSTANCE, "");
        Call publish = new Call("PUT", "/configs/orders", DOCUMENT);
        return Stream.of(argumentSet("the life of an instance", List.of(register, register, renew, deregister)),
                argumentSet("an instance in a shared lease",
                        List.of(new Call("PUT", INSTANCE, REGISTRATION, "Roster-Lease", "shortcuts"), renew,
                                new Call("PUT", INSTANCE, REGISTRATION, "Roster-Lease", "shortcuts"),
                                new Call("DELETE", INSTANCE, "", "Roster-Lease", "shortcuts"))),
                argumentSet("an instance that is not there", List.of(renew, deregister,
                        new Call("PUT", INSTANCE + "/checks/disk", "{\"status\":\"passing\"}"))),
                argumentSet("a registration that is not valid", List.of(new Call("PUT", INSTANCE, "{\"port\":0}"))),
                argumentSet("a name that is too long",
                        List.of(new Call("PUT", "/configs/" + "n".repeat(200), DOCUMENT))),
                argumentSet("versions of a document", List.of(publish, publish,
                        new Call("PUT", "/configs/orders", DOCUMENT, "If-Match", "\"1\""),
                        new Call("PUT", "/configs/orders", DOCUMENT, "If-Match", "\"1\""),
                        new Call("PUT", "/configs/orders", DOCUMENT, "If-None-Match", "*"))),
                argumentSet("a document that is not valid",
                        List.of(new Call("PUT", "/configs/orders", "{\"format\":\"yaml\",\"content\":\"a: [\"}"))),
                argumentSet("values of a key",
                        List.of(new Call("PUT", "/keys/jobs/one", "a=1"), new Call("PUT", "/keys/jobs/one", "{}"),
                                new Call("PUT", "/keys/jobs/one", "b", "If-Match", "nonsense"),
                                new Call("PUT", "/keys/two", "b", "If-Match", "*"),
                                new Call("PUT", "/keys/" + "n/".repeat(1000) + "n", "b"))),
                argumentSet("a document with a hint",
                        List.of(new Call("PUT", "/configs/orders", "{\"format\":\"yaml\",\"content\":\"a: no\"}"))));
    }

    @ParameterizedTest
    @MethodSource("stories")
    void answersAsTheLongWayDoes(List<Call> calls) {
        for (Call call : calls) {
            assertAlike(call, adminToken());
        }

        assertOnlyTheLongWayWasDispatched(calls.size());
    }

    @Test
    void refusesAndAuditsAsTheLongWayDoes() {
        String reader = read(send(json(asAdmin("/api/v1/tokens"), "POST", """
                {"description": "of ShortcutsTest", "role": "reader"}""")), JsonNode.class).required("secret")
                .asString();

        assertThat(assertAlike(new Call("PUT", INSTANCE, REGISTRATION), reader)).isEqualTo(403);
        assertThat(assertAlike(new Call("PUT", "/configs/orders", DOCUMENT), adminToken())).isEqualTo(201);
        assertThat(assertAlike(new Call("PUT", "/configs/orders", DOCUMENT), adminToken())).isEqualTo(428);
        assertThat(assertAlike(new Call("PUT", "/keys/jobs/one", "a"), reader)).isEqualTo(403);
        assertThat(assertAlike(new Call("PUT", "/keys/jobs/one", "a"), adminToken())).isEqualTo(201);

        assertOnlyTheLongWayWasDispatched(5);
        await().atMost(PATIENCE).until(() -> audited(shortWay).size() >= 5 && audited(longWay).size() >= 5);
        assertThat(audited(shortWay)).hasSize(5).containsExactlyInAnyOrderElementsOf(audited(longWay));
    }

    @Test
    void keepsTheSecretsOfAnAnswerOutOfCaches() {
        Call call = new Call("PUT", "/configs/orders", "{\"format\":\"yaml\",\"content\":\"a: '{secret}b'\"}");

        assertThat(headers(send(request(call, shortWay, adminToken()))))
                .isEqualTo(headers(send(request(call, longWay, adminToken()))))
                .containsEntry("cache-control", List.of("no-store"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"host\":", "{\"colour\":\"blue\"}", "null", "[]"})
    void leavesTheWordsForABodyThatIsNotUnderstoodToSpring(String body) {
        assertThat(assertAlike(new Call("PUT", INSTANCE, body), adminToken())).isEqualTo(400);

        await().atMost(PATIENCE).until(() -> audited(shortWay).size() == 1 && audited(longWay).size() == 1);
        assertThat(audited(shortWay)).isEqualTo(audited(longWay));
    }

    @ParameterizedTest
    @CsvSource({"?colour=blue, Accept, */*, 400", "'', Accept, text/html, 406", "'', Content-Type, text/plain, 415",
            ";a=b, Accept, */*, 400", "%2Fb, Accept, */*, 400", "'', Authorization, Bearer nonsense, 401"})
    void leavesWhatIsUnusualToTheFilters(String suffix, String header, String value, int status) {
        HttpRequest.Builder request = request(new Call("PUT", INSTANCE + suffix, REGISTRATION), shortWay, adminToken());

        assertThat(send(request.setHeader(header, value)).statusCode()).isEqualTo(status);
    }

    @Test
    void refusesWhoShowsNoCredentialsOrComesFromAnotherSite() {
        String path = "/api/v1/namespaces/" + shortWay + INSTANCE;

        assertThat(send(json(get(path), "PUT", REGISTRATION)).statusCode()).isEqualTo(401);
        assertThat(problem(send(json(asAdmin(path), "PUT", REGISTRATION).header("Sec-Fetch-Site", "cross-site")))
                .code()).isEqualTo("cross-site-request");
    }

    @Test
    void changesNothingWhileTheMemberLeaves() {
        departure.setLeaving(true);
        try {
            assertThat(assertAlike(new Call("PUT", INSTANCE, REGISTRATION), adminToken())).isEqualTo(503);
        } finally {
            departure.setLeaving(false);
        }
    }

    @Test
    void keepsTheConnectionOfARefusalThatCameBeforeTheBody() throws IOException {
        String head = "PUT /api/v1/namespaces/NOT_A_NAME%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n"
                .formatted(INSTANCE, adminToken()) + "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n";
        try (RawConnection connection = new RawConnection(port(), PATIENCE)) {
            assertThat(connection.send(head.getBytes(StandardCharsets.US_ASCII)).status()).isEqualTo(400);

            assertThat(connection.send(("{}" + head + "{}").getBytes(StandardCharsets.US_ASCII)).status())
                    .isEqualTo(400);
        }
    }

    @Test
    void countsBothWaysByOneMeter() {
        Call call = new Call("PUT", INSTANCE, REGISTRATION);
        assertAlike(call, adminToken());
        assertAlike(call, adminToken());
        assertOnlyTheLongWayWasDispatched(2);
        var search = meters.get("http.server.requests").tags("method", "PUT", "status", "200", "uri",
                "/api/v1/namespaces/{namespace}/services/{service}/instances/{id}");
        Timer timer = await().atMost(PATIENCE).ignoreExceptions().until(search::timer, found -> found.count() >= 2);
        long before = timer.count();

        send(request(call, shortWay, adminToken()));

        await().atMost(PATIENCE).until(() -> timer.count() > before);
        assertThat(search.timers()).hasSize(1);
    }

    @Test
    void answersLinearizableReadsWithWhatWasJustWritten() {
        String path = "/api/v1/namespaces/" + shortWay + "/configs/orders";
        send(request(new Call("PUT", "/configs/orders", DOCUMENT), shortWay, adminToken()));
        for (int version = 1; version <= 3; version++) {
            HttpResponse<String> read = send(withToken(get(path + "?consistency=linearizable"), adminToken()));

            assertThat(read.headers().allValues("ETag")).containsExactly("\"" + version + "\"");
            send(request(new Call("PUT", "/configs/orders", DOCUMENT, "If-Match", "*"), shortWay, adminToken()));
        }
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(dispatched.paths).containsOnlyOnce(path));
    }

    /** Makes a call both ways, and returns its status. */
    private int assertAlike(Call call, String token) {
        HttpResponse<String> quick = send(request(call, shortWay, token));
        HttpResponse<String> slow = send(request(call, longWay, token));

        assertThat(plain(quick.body())).as("body of " + call).isEqualTo(plain(slow.body()));
        assertThat(quick.statusCode()).as("status of " + call).isEqualTo(slow.statusCode());
        assertThat(headers(quick)).as("headers of " + call).isEqualTo(headers(slow));
        return quick.statusCode();
    }

    private void assertOnlyTheLongWayWasDispatched(int calls) {
        await().atMost(PATIENCE)
                .until(() -> dispatched.paths.stream().filter(path -> path.contains(longWay)).count() == calls);
        assertThat(dispatched.paths).noneMatch(path -> path.contains(shortWay));
    }

    private HttpRequest.Builder request(Call call, String namespace, String token) {
        HttpRequest.Builder request = withToken(get("/api/v1/namespaces/" + namespace + call.path()), token)
                .header("Request-Id", "compared");
        if (call.headers().length > 0) {
            request.headers(call.headers());
        }
        if (namespace.equals(longWay)) {
            request.header("Sec-Fetch-Site", "same-origin");
        }
        return call.body().isEmpty()
                ? request.method(call.method(), BodyPublishers.noBody())
                : json(request, call.method(), call.body());
    }

    private List<String> audited(String namespace) {
        JsonNode page = read(send(withToken(get("/api/v1/audit?limit=100"), adminToken())), JsonNode.class);
        return page.required("items").valueStream()
                .filter(entry -> entry.path("target").path("namespace").asString("").equals(namespace))
                .map(entry -> plain(entry.toString()).replaceAll("\"(number|hash|previous\\w*)\":[^,}]+", "")).toList();
    }

    private static Map<String, List<String>> headers(HttpResponse<String> response) {
        Map<String, List<String>> headers = new TreeMap<>();
        response.headers().map().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
        headers.keySet().removeAll(OF_TRANSPORT);
        headers.computeIfPresent("roster-revision", (_, values) -> values.stream().map(_ -> "a revision").toList());
        if (response.uri().getPath().contains("/keys/")) {
            headers.computeIfPresent("etag", (_, values) -> values.stream().map(_ -> "a revision").toList());
        }
        return headers;
    }

    /** Takes out what differs between two calls: namespace, times and revisions. */
    private String plain(String text) {
        return text.replace(shortWay, "N").replace(longWay, "N").replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "T")
                .replaceAll("([rR]evision\":)\\d+", "$1R");
    }
}
