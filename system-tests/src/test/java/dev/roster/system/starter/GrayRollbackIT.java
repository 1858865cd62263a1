package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.GrayRelease;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortest case of {@link BadChangesIT}: two instances, no caller with the starter, and one server. */
@Tag("e2e")
class GrayRollbackIT {

    @Test
    void aValueThatFailsEveryRequestOrTheStartIsRolledBack(@TempDir Path directory) throws Exception {
        try (RosterProcess server = RosterProcess.builder().build();
                Kiosks kiosks = new Kiosks(server.start().awaitReady(), server.client(), BootLine.BOOT_3_5,
                        directory)) {
            Application first = kiosks.chain.add("kiosk", "1");
            Application second = kiosks.chain.add("kiosk", "1");
            kiosks.sendTo(50, first, second);

            GrayRelease release = Kiosks.ended(kiosks.gray("kiosk", "throw", first, Duration.ofMinutes(1)));

            assertThat(release.status()).isEqualTo(GrayRelease.Status.ROLLED_BACK);
            assertThat(release.timeline().getLast().detail()).contains("requests failed, against 0 of");
            kiosks.sendTo(50, first, second);

            kiosks.sendTo(0);
            first.close();
            Callable<GrayRelease> next = kiosks.gray("kiosk", "no-start", first, Duration.ofMinutes(5));
            first.launch("--roster.config.instance-id=" + first.id());
            assertThat(Kiosks.ended(next).timeline().getLast().detail()).contains("failed to start with this version");
        }
    }
}
