package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.store.Command;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commits that take the files of items in use away. */
class GitDeletionsTest extends GitFixture {
    private static final String SIZE = "size: 1\n";

    private Failure moved;

    @BeforeEach
    void moveTheFilesIntoAFolder() {
        follow(Edits.REFUSE, Map.of("orders.yml", SIZE, "unused.yml", SIZE, "billing.yml", SIZE));
        use();
        moved = push(Map.of("orders.yml", GitHost.DELETED, "unused.yml", GitHost.DELETED, "old/orders.yml", SIZE,
                "billing.yml", "size: 2\n"));
    }

    private void use() {
        reports.add(ADMIN, new ClientReport(HERE, new ClientName("orders-1"), "orders", true,
                List.of(new ClientReport.ItemReport(new ItemName("orders"), 1, 1, List.of()))));
    }

    @Test
    void onlyTheDeletionInUseWaits() {
        assertThat(moved.cause()).isEqualTo(Fetch.Cause.UNCONFIRMED);
        assertThat(moved.faults()).singleElement().satisfies(held -> {
            assertThat(held.file()).isEqualTo("orders");
            assertThat(held.text()).contains("orders/orders-1");
        });
        assertThat(items()).containsEntry("orders", SIZE).containsEntry("billing", "size: 2\n")
                .doesNotContainKey("unused");

        assertThat(push(Map.of("billing.yml", "size: 3\n")).faults()).hasSize(1);
        assertThat(items()).containsEntry("orders", SIZE).containsEntry("billing", "size: 3\n");
    }

    @Test
    void aRestartedMemberDoesNotTakeSilenceForDisuse() {
        ItemKey billing = new ItemKey(HERE, new ItemName("billing"));
        local.clock.advance(Duration.ofSeconds(1));
        DeliveryReports restarted = new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry());
        assertThat(restarted.deletion(billing).needsConfirmation()).as("nothing runs").isFalse();

        LeaseId lease = new LeaseId(7);
        Outcome.await(local.store.grant(new Command.GrantLease(lease, Duration.ofHours(1))));
        Outcome.await(local.store
                .commit(Txn.of(new Operation.PutKey(Key.of("registry/" + HERE + "/billing!1"), Value.EMPTY, lease))));
        assertThat(restarted.deletion(billing).reason()).contains("just started");

        local.clock.advance(Duration.ofMinutes(2));
        assertThat(restarted.deletion(billing).needsConfirmation()).isFalse();
    }

    @Test
    void readsTheStoredMarksOfHeldFiles() {
        ItemKey item = new ItemKey(HERE, new ItemName("orders"));
        HeldDeletions unused = new HeldDeletions(
                _ -> new Deletion("orders", List.of(), List.of(), List.of(), null, null),
                Instant.parse("2027-01-08T10:00:00Z"));

        assertThat(unused.of(item, "held ").orElseThrow().mark()).isEqualTo("held 2027-01-08T10:00:00Z");
        assertThat(unused.of(item, "held 2027-01-08T09:59:00Z")).isPresent();
        assertThat(unused.of(item, "held 2027-01-08T09:00:00Z")).isEmpty();
    }

    @Test
    void theFixIsPublishedWithoutANewVersion() {
        assertThat(push(Map.of("old/orders.yml", GitHost.DELETED, "orders.yml", SIZE))).isNull();

        assertThat(items()).containsOnlyKeys("orders", "billing");
        assertThat(last("orders").version()).isEqualTo(1);
    }

    @Test
    void onlyTheConfirmationOfTheHeadReleasesIt() {
        member.fetcher.fetch(ADMIN, HERE, "0".repeat(40));
        assertThat(items()).containsKey("orders");

        member.fetcher.fetch(ADMIN, HERE, host.head());

        assertThat(items()).doesNotContainKey("orders");
        assertThat(member.fetch()).isNull();
    }

    @Test
    void itGoesOnceNothingHasUsedItForAWhile() {
        Duration gap = DeliveryReports.LIFETIME.plusSeconds(1);
        local.clock.advance(gap);
        assertThat(member.fetch()).as("a restart leaves a gap in the reports").isNotNull();
        use();
        assertThat(member.fetch()).isNotNull();
        local.clock.advance(gap);
        assertThat(member.fetch()).isNotNull();
        assertThat(items()).containsKey("orders");

        local.clock.advance(gap);

        assertThat(member.fetch()).isNull();
        assertThat(items()).doesNotContainKey("orders");
    }
}
