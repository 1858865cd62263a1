package dev.roster.server.rollout.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.DeletedItems;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RemovedSetTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final ItemKey SET = CompiledSets.item(NamespaceName.DEFAULT, "orders");

    @Test
    void aDisabledFlagStaysDisabledWhenAFileBringsItsRemovedSetBack() {
        try (LocalStore local = new LocalStore()) {
            ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
            DeletedItems removal = new DeletedItems(local.store, Duration.ofDays(30), local.clock);
            releases.publish(EDITOR, SET, set("ENABLED"), new Expectation.Absent());
            releases.publish(EDITOR, SET, set("DISABLED"), new Expectation.Version(1));
            releases.delete(EDITOR, SET, 2L);
            removal.round();
            local.clock.advance(Duration.ofDays(31));
            removal.round();
            assertThat(new ConfigView(local.store.view()).findLast(SET)).isEmpty();

            Release back = releases.publish(EDITOR, SET, set("ENABLED"), new Expectation.Unstated()).release();

            assertThat(back.content()).contains("DISABLED").doesNotContain("ENABLED");
        }
    }

    private static Publication set(String state) {
        return new Publication(DocumentFormat.JSON,
                "{\"flags\": {\"checkout\": {\"state\": \"" + state + "\", \"variants\": {\"on\": true}}}}", null);
    }
}
