package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.DataVersion;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcessBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that was founded with a member of the last release has that data version, until the upgrade is finalized. */
@Tag("long")
class FinalizeUpgradeIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Test
    void anAdminFinalizesOnceAllMembersAreUpgraded() {
        Path released = ReleasedServer.last().jar();
        List<RosterProcessBuilder> settings = new ArrayList<>();
        try (Chromium chromium = new Chromium();
                RosterCluster cluster = RosterCluster.start(3, member -> {
                    settings.add(member.startTimeout(PATIENCE).property("roster.cluster.finalize-after", "1h"));
                    if (settings.size() == 3) {
                        member.serverJar(released);
                    }
                });
                ConsoleBrowser console = chromium.window(cluster.addresses().getFirst(), true)) {
            console.page().setDefaultTimeout(PATIENCE.toMillis());
            console.signIn("admin", cluster.adminPassword());
            console.open("/console/cluster");
            assertThat(console.main()).containsText("The upgrade is not finalized");
            console.screenshot("finalize-pending");
            console.follow("Finalize…");
            console.press("Finalize the upgrade");
            assertThat(console.main()).containsText("older release: m3");
            console.page().setViewportSize(390, 700);
            console.screenshot("finalize-rejected");

            cluster.member("m3").stop();
            settings.getLast().ownServerJar();
            cluster.member("m3").restart();
            await().atMost(PATIENCE)
                    .until(() -> cluster.clientOf(List.of(cluster.addresses().getFirst())).cluster().status()
                            .members().stream()
                            .allMatch(member -> Objects.equals(member.dataVersion(), DataVersion.NEWEST.number())));
            console.open("/console/cluster/finalize");
            console.press("Finalize the upgrade");

            assertThat(console.page().locator("body")).containsText("The upgrade is finalized");
            assertThat(console.main()).not().containsText("is not finalized");
            console.open("/console/cluster/finalize");
            assertThat(console.main()).containsText("There is no upgrade to finalize");
        }
    }
}
