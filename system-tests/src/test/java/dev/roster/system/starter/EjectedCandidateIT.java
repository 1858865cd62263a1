package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.GrayRelease;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A caller that has ejected an instance before its gray release tries it again with one request at a time. */
@Tag("long")
class EjectedCandidateIT {

    @Test
    void aVersionThatFailsItsFewRequestsIsRolledBack(@TempDir Path directory) throws Exception {
        try (RosterProcess server = RosterProcess.builder().build();
                Kiosks kiosks = new Kiosks(server.start().awaitReady(), server.client(), BootLine.BOOT_4_2, directory)) {
            Application first = kiosks.chain.add("kiosk", "1");
            Application second = kiosks.chain.add("kiosk", "1");
            Application visitor = kiosks.chain.add("visitor", "1", "--roster.calls.ejection-time=20s");
            kiosks.sendTo(50, first, second);
            kiosks.sendTo(100, visitor);
            first.get("/break?fault=throw");
            Kiosks.SOON.until(() -> visitor.output().contains(first.id() + " of kiosk is ejected"));
            first.get("/break?fault=none");
            kiosks.sendTo(200, visitor);

            GrayRelease release = Kiosks.ended(kiosks.gray(Kiosks.FLAGS, "throw", first, Duration.ofSeconds(30)));

            assertThat(release.status()).as("%s", release).isEqualTo(GrayRelease.Status.ROLLED_BACK);
        }
    }
}
