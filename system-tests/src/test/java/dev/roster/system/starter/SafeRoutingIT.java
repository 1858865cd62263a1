package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.ConfigOperations;
import dev.roster.client.RosterRejectedException;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A {@link CallChain} behind Gateway MVC, with OpenFeign in a circuit breaker and WebClient with retries. */
@Tag("long")
class SafeRoutingIT {
    private static final String SERVICES = "/namespaces/default/services/";
    private static final String BASELINE = "orders:1 payments:1 accounts:1";

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(BootLine.class)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void lanesVerdictsAndRetriesHold(BootLine line) throws Exception {
        try (RosterProcess roster = RosterProcess.builder().build().start().awaitReady();
                CallChain chain = new CallChain(roster, "default", line, directory, "--roster.lanes.enabled=true")
                        .traced()) {
            chain.add("accounts", "1");
            chain.add("accounts", "blue", "--roster.lanes.name=blue");
            chain.add("payments", "1", "--spring.cloud.openfeign.circuitbreaker.enabled=true",
                    "--resilience4j.timelimiter.configs.default.timeout-duration=60s");
            chain.add("orders", "1", "--spring.cloud.loadbalancer.retry.enabled=true",
                    "--roster.calls.ejection-failures=0",
                    "--spring.cloud.loadbalancer.retry.retry-on-all-exceptions=true");
            chain.add("portal", "1", "--roster.lanes.header=X-Lane",
                    "--outside=http://" + chain.first("accounts").id());
            await().atMost(Application.PATIENCE).until(() -> chain.get("/orders"), BASELINE::equals);

            checkLanes(chain);
            checkRejectedVersion(roster, chain);
            checkRetries(roster, chain);
        }
    }

    private static void checkLanes(CallChain chain) throws Exception {
        String blue = "orders:1 payments:1 accounts:blue";
        await().atMost(Application.PATIENCE).until(() -> chain.get("/orders", "X-Lane", "blue"), blue::equals);
        assertThat(chain.load(20, "/orders", "X-Lane", "blue", "baggage", "tenant=7").counts()).containsOnlyKeys(blue);
        assertThat(chain.load(20, "/orders", "baggage", "roster-lane=blue").counts()).containsOnlyKeys(BASELINE);
        assertThat(chain.get("/accounts/baggage", "X-Lane", "blue")).startsWith("lane=null");
    }

    /** The instance comes last: the caller's stream has delivered the changes of the item by then. */
    private static void checkRejectedVersion(RosterProcess roster, CallChain chain) throws Exception {
        ConfigOperations configs = roster.client().configs();
        configs.create("roster.routing.accounts", yaml("canary: {version: '1'}"));
        decide(roster, CanaryAction.PROMOTE, "1");
        configs.publish("roster.routing.accounts", 1, yaml("canary: {version: '2'}"));
        decide(roster, CanaryAction.ROLL_BACK, "2");
        configs.publish("roster.routing.accounts", 2, yaml("canary: {version: '1'}"));
        registerDead(roster, "accounts");

        assertThat(chain.load(200, "/orders").counts()).containsOnlyKeys(BASELINE);
    }

    private static void checkRetries(RosterProcess roster, CallChain chain) throws Exception {
        roster.client().configs().create("roster.routing.payments", yaml("rules: [{to: {version: '2', percent: 50}}]"));
        registerDead(roster, "payments");

        assertThat(chain.load(200, "/orders/reactive").counts()).containsOnlyKeys(BASELINE);
    }

    private static void decide(RosterProcess roster, CanaryAction action, String version) {
        await().atMost(Application.PATIENCE).ignoreException(RosterRejectedException.class)
                .untilAsserted(() -> roster.client().api()
                        .tell(ApiCall.post(SERVICES + "accounts/canary/actions")
                                .body(new CanaryActionRequest(action, version))));
    }

    private static void registerDead(RosterProcess roster, String service) {
        roster.client().api().tell(ApiCall.put(SERVICES + service + "/instances/dead")
                .body(Map.of("host", "127.0.0.1", "port", FreePorts.next(), "version", "2", "persistent", true)));
    }

    private static PublishRequest yaml(String text) {
        return new PublishRequest(ConfigFormat.YAML, text, null);
    }
}
