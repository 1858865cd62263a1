package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.RosterClient;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's starter with the server of {@code ad65d1c}, which rejects fields and routes that it does not know. */
@Tag("long")
class OlderServerIT {

    private static final String NAME = "billing";
    private static final ConditionFactory SOON = await().atMost(Application.PATIENCE).ignoreExceptions();

    @Test
    void registersReportsAndFollowsGrayReleases(@TempDir Path directory) throws Exception {
        BootLine line = BootLine.BOOT_4_2;
        try (RosterProcess server = RosterProcess.builder().serverJar(ReleasedServer.AD65D1C.jar()).build();
                Application billing = new Application(server.start().awaitReady(), "default", NAME, line, directory,
                        line.jars())) {
            RosterClient admin = server.client();
            admin.configs().create(NAME, document("bank.host=bank"));
            billing.issueToken().start("--roster.discovery.health.interval=1s");
            SOON.until(() -> admin.registry().get(NAME, billing.id()).version().equals("1.4.2"));

            admin.configs().publish(NAME, 1, document("bank.host=nowhere"));
            SOON.until(() -> admin.registry().find(NAME).isEmpty());
            admin.configs().publish(NAME, 2, document("bank.host=other"));
            SOON.until(() -> admin.registry().find(NAME).isPresent());
            SOON.until(() -> admin.configs().adoption(NAME).applied() == 1);

            GrayStep all = new GrayStep(null, null, null, 100, Duration.ofMinutes(5));
            long gray = admin.configs().startGrayRelease(NAME, 3, new GrayReleaseRequest(null, ConfigFormat.PROPERTIES,
                    "billing.max-amount=many", null, List.of(all), true, null, null, null)).version();
            SOON.until(() -> admin.configs().grayRelease(NAME, gray).status() == GrayRelease.Status.ROLLED_BACK);

            SOON.until(() -> billing.output().contains("does not accept instance reports"));
            assertThat(billing.output()).doesNotContain("is not reported", "Could not report", "log level")
                    .containsOnlyOnce("does not accept instance reports");
        }
    }

    private static PublishRequest document(String content) {
        return new PublishRequest(ConfigFormat.PROPERTIES, content, null);
    }
}
