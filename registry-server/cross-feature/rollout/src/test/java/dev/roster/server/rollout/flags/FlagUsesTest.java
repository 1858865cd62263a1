package dev.roster.server.rollout.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FlagUsesTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final ItemKey ITEM = CompiledSets.item(SHOP, "orders");

    private final LocalStore local = new LocalStore();
    private final CompiledSets sets = new CompiledSets();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
    private final FlagUses uses = member();

    @BeforeEach
    void publish() {
        String content = """
                {"flags": {"plain": {BASE}, "switched": {BASE}, "forgotten": {BASE},
                  "split": {BASE, "targeting": {"fractional": [["on"]]}},
                  "breaker": {BASE, "metadata": {"permanent": true}},
                  "old": {BASE, "metadata": {"expires": "1969-01-01"}}}}"""
                .replace("BASE", "\"state\": \"ENABLED\", \"variants\": {\"on\": true}");
        releases.publish(EDITOR, ITEM, new Publication(DocumentFormat.JSON, content, null), new Expectation.Absent());
        uses.store();
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void findsStaleFlagsFromWhatAllMembersStored() {
        local.pass(Duration.ofDays(29));
        FlagUses other = member();
        uses.report(EDITOR, SHOP, "orders", List.of("plain", "switched"));
        other.report(EDITOR, SHOP, "orders", List.of("split"));
        GrayReleases grays = new GrayReleases(local.store, releases,
                new ChangeSetPublisher(local.store, releases, local.clock),
                new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry()), local.clock);
        new FlagSwitch(local.store, releases, grays, local.clock).set(EDITOR, SHOP, "orders", "switched",
                new FlagStateRequest(false, null));
        uses.store();
        other.store();
        assertThat(stale()).containsExactly("old EXPIRED");

        local.pass(Duration.ofDays(2));

        assertThat(stale()).containsExactly("forgotten UNUSED", "old EXPIRED", "plain CONSTANT");
    }

    @Test
    void writesOnceAnHourAndNothingForUnknownFlags() {
        long before = local.revision();
        for (int minute = 0; minute < 100; minute++) {
            uses.report(EDITOR, SHOP, "orders", List.of("plain", "unknown" + minute));
            uses.report(EDITOR, SHOP, "unknown", List.of("plain"));
            uses.store();
            local.pass(Duration.ofMinutes(1));
        }

        assertThat(local.revision() - before).isEqualTo(2);
    }

    @Test
    void forgetsADeletedSet() {
        assertThat(local.store.view().find(SetUsage.key(ITEM))).isPresent();
        releases.delete(EDITOR, ITEM, 1L);

        uses.store();

        assertThat(local.store.view().find(SetUsage.key(ITEM))).isEmpty();
    }

    @Test
    void keepsFormatOne() {
        SetUsage usage = new SetUsage(3, Map.of("a", new SetUsage.Times(-2, Instant.ofEpochSecond(1),
                Instant.ofEpochSecond(2), Instant.ofEpochSecond(3))));
        String sample = "0106010161fffffffffffffffe02000400010600";

        assertThat(HexFormat.of().formatHex(usage.encode().toBytes())).isEqualTo(sample);
        assertThat(SetUsage.decode(Value.of(HexFormat.of().parseHex(sample)))).isEqualTo(usage);
    }

    private FlagUses member() {
        return new FlagUses(local.store, local.clock, sets);
    }

    private List<String> stale() {
        return new FlagCatalog(local.store, local.clock, sets, member())
                .list(EDITOR, SHOP, new FlagCatalog.Query("", "", true, 0, 100)).items().stream()
                .map(flag -> flag.key() + " " + flag.stale()).toList();
    }
}
