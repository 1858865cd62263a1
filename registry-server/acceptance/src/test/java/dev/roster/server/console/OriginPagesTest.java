package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOrigin;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.Origins;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Role;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** What the API and the console show of an instance that another registry's client has registered. */
class OriginPagesTest extends ConsoleTest {
    private static final String PATH = "/services/orders/instances/a";
    private static final Map<String, String> LONG_METADATA = Map.of("routes", "r".repeat(2000));

    @BeforeEach
    void registerWithAnOrigin(@Autowired ServiceCatalog catalog) {
        ForeignRegistration declared = new ForeignRegistration("orders", "a", "127.0.0.1", port(), List.of("z", "<b>"),
                LONG_METADATA);
        var http = new CheckMethod.Http("/ready", null, null,
                new Schedule(Duration.ofHours(1), Duration.ofSeconds(1), 1, 1),
                new CheckRequest("HEAD", Map.of("Authorization", List.of("open-sesame"))));
        AuditContext.beginWithoutEntry();
        catalog.register(Callers.of(Role.APPLICATION), declared.key(new NamespaceName(namespace)),
                Origins.registration(declared)
                        .withChecks(List.of(new Check(new CheckId("web"), http, CheckStatus.PASSING, null))));
    }

    @AfterEach
    void endTheAuditContext() {
        AuditContext.end();
    }

    @Test
    void theApiTellsTheOriginAndNoHeaderOfACheck() {
        var answer = send(here(PATH));

        assertThat(read(answer, Instance.class).origin()).isEqualTo(
                new InstanceOrigin("consul", "orders", "a", "127.0.0.1", port(), List.of("z", "<b>"), LONG_METADATA,
                        Map.of("node", "n1")));
        assertThat(answer.body()).doesNotContain("open-sesame");
    }

    @Test
    void thePageShowsItAndOffersNoFormThatWouldDropIt() {
        signInAsAdmin();

        open(PATH);

        assertThat(browser.page().select("#origin").text()).contains("Consul", "z", "<b>", "node n1", "routes");
        assertThat(browser.page().select("#registration-title a")).isEmpty();
    }

    @Test
    void thePageOfAServiceShowsItsNameInNacos() {
        URI register = URI.create("http://127.0.0.1:" + port(Protocol.NACOS)
                + "/nacos/v1/ns/instance?groupName=pay&serviceName=bills&ip=127.0.0.1&port=1&namespaceId=" + namespace);
        send(withToken(HttpRequest.newBuilder(register), adminToken()).POST(HttpRequest.BodyPublishers.noBody()));
        signInAsAdmin();

        open("/services/pay--bills");

        assertThat(browser.page().select("h1").text()).isEqualTo("pay@@bills");
        assertThat(browser.page().select("#roster-name").text()).isEqualTo("Roster: pay--bills");
    }

    @Test
    void aRegistrationByTheApiEndsItAndCannotSetIt() {
        assertThat(send(json(here(PATH), "PUT", "{\"host\":\"h\",\"port\":1,\"origin\":{}}")).statusCode())
                .isEqualTo(400);

        register("orders", "a", "");

        assertThat(send(here(PATH)).body()).doesNotContain("origin");
    }
}
