package dev.roster.server.federation;

import static dev.roster.server.federation.Site.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.federation.DataCenterLink;
import dev.roster.api.federation.FollowedDataCenter;
import dev.roster.api.federation.ItemOffer;
import dev.roster.api.federation.ServiceFailover;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a follower stored at data version 5 opens for ever. The backup stays as it is; a later version gets its own. */
class FederationRecordsTest {
    @AutoClose
    private final Site east = new Site("east");
    @AutoClose
    private final Site west = new Site("west");

    @Test
    void opensTheSampleOfDataVersion5(@TempDir Path folder) throws IOException {
        try (InputStream sample = getClass().getResourceAsStream("/released/federation-data-version-5.roster")) {
            Files.copy(sample, folder.resolve("sample"));
        }
        east.restore(folder.resolve("sample"));
        east.cut.add("west");
        east.follow(west);
        long revision = east.local.revision();

        east.settle();

        assertThat(east.local.revision()).as("nothing is written anew").isEqualTo(revision);
        Instant since = Instant.parse("2026-01-31T12:00:00Z");
        FollowedDataCenter followed = east.first();
        assertThat(followed.link()).extracting(DataCenterLink::state, DataCenterLink::since, DataCenterLink::problem)
                .containsExactly(DataCenterLink.State.BROKEN, since, "the line is cut");
        assertThat(followed.revision()).isPositive();
        assertThat(followed.failovers()).containsExactly(new ServiceFailover("shop", "billing", since));
        assertThat(followed.promotions().getFirst().held()).containsOnlyKeys("vault");
        assertThat(east.drafts(1)).isEqualTo(Map.of("orders", "a: 1\n"));
        assertThat(FederationRecords.readItem(east.store.view()
                .find(FederationKeys.item("west", new ItemKey(SHOP, new ItemName("orders")))).orElseThrow()))
                .isEqualTo(new ItemOffer(1, "yaml", "a: 1\n", null, "the-admin"));
        assertThat(FederationRecords
                .readInstance(east.store.view().read(FederationKeys.instances("west"), 1).keys().getFirst()))
                .isEqualTo(new Registration(new Endpoint("192.0.2.1", 8443, true, Map.of("management", 9000)), null,
                        InstanceStatus.WARNING,
                        new Traits("west-1", "main", "1.2", List.of("blue"), 2.5, Map.of("team", "pay")), List.of()));
    }
}
