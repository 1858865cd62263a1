package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortest case of {@link CanaryIT}: a gateway, two versions of one service, and one server. */
@Tag("e2e")
class CanaryRollbackIT {
    private static final ConditionFactory SOON = await().atMost(Application.PATIENCE)
            .pollInterval(Duration.ofMillis(50)).ignoreExceptions();

    @Test
    void aFailingVersionIsRolledBack(@TempDir Path directory) throws Exception {
        try (RosterProcess server = RosterProcess.builder().build();
                CallChain chain = new CallChain(server.start().awaitReady(), "default", BootLine.BOOT_4_2, directory,
                        "--logging.level.org.apache.catalina=off", "--roster.calls.ejection-time=1h")) {
            chain.add("accounts", "1");
            assertThat(chain.add("accounts", "2").get("/faults?errorPercent=30&delayMillis=0&seed=1")).isEmpty();
            chain.add("edge", "1");

            server.client().configs().create("roster.routing.accounts", new PublishRequest(ConfigFormat.YAML,
                    "canary: {version: '2', baseline: '1', steps: [25, 50]}", null));

            CanaryStatus status = SOON.until(() -> {
                chain.load(100, "/accounts");
                return server.client().api().ask(ApiCall.get("/namespaces/default/services/accounts/canary"),
                        CanaryStatus.class);
            }, one -> one.phase() == CanaryPhase.ROLLED_BACK);
            assertThat(status.reason()).isEqualTo(CanaryReason.ERRORS);
            SOON.until(() -> chain.load(200, "/accounts").containing("accounts:1") == 200);
        }
    }
}
