package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.browser.Browser;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;

/**
 * Pages of the console on the real server that all tests share, in a browser without script. Each test has a namespace of its
 * own, {@link #namespace}.
 */
abstract class ConsoleTest extends ServerTest {
    private static final String PASSWORD = "correct horse battery";
    private static final AtomicInteger COUNTER = new AtomicInteger();

    /** Of this test alone. */
    protected String namespace;
    /** Nobody has signed in yet. */
    protected Browser browser;

    @BeforeEach
    void begin() {
        namespace = "console-" + COUNTER.incrementAndGet();
        browser = newBrowser();
        create(namespace);
    }

    /** Creates an environment, since the console opens none that does not exist. */
    protected final void create(String environment) {
        assertThat(send(json(asAdmin("/api/v1/environments/" + environment), "PUT", "{}")).statusCode()).isIn(200, 201);
    }

    /** Another browser, with cookies of its own. */
    protected final Browser newBrowser() {
        return new Browser(port());
    }

    /** Signs the first admin in. */
    protected final Browser signInAsAdmin() {
        return browser.signIn("admin", adminPassword());
    }

    /** Makes a user with a role in all namespaces, whom {@link Browser#signIn(String)} lets in. */
    protected final String user(String name, String role) {
        assertThat(send(json(asAdmin("/api/v1/users/" + name), "PUT",
                "{\"role\":\"" + role + "\",\"password\":\"" + PASSWORD + "\"}")).statusCode()).isIn(200, 201);
        return name;
    }

    /** Makes a user who has nothing but these grants, given as JSON, in the namespace of this test. */
    protected final String userWith(String grants) {
        String name = user(namespace + "-granted", "none");
        call("PUT", "/grants/user:" + name, "{\"grants\":[" + grants + "]}");
        return name;
    }

    /** The address of something in the namespace of this test, by the API. */
    protected final HttpRequest.Builder here(String path) {
        return asAdmin("/api/v1/namespaces/" + namespace + path);
    }

    /** Changes something in the namespace of this test, past the console; the body is JSON. */
    protected final HttpResponse<String> call(String method, String path, String body) {
        HttpResponse<String> answer = send(json(here(path), method, body));
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
        return answer;
    }

    /** Registers an instance that stays until it is removed. */
    protected final void register(String service, String id, String more) {
        call("PUT", "/services/" + service + "/instances/" + id,
                "{\"host\":\"127.0.0.1\",\"port\":8080,\"persistent\":true" + more + "}");
    }

    /** Publishes the first version of an item. */
    protected final void publish(String item, String yaml) {
        HttpResponse<String> answer = send(json(here("/configs/" + item).header("If-None-Match", "*"), "PUT",
                "{\"format\":\"yaml\",\"content\":\"" + yaml.replace("\n", "\\n") + "\"}"));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    }

    /** Opens a page of the namespace of this test. */
    protected final void open(String path) {
        browser.open("/console/ns/" + namespace + path);
    }
}
