package dev.roster.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StartingVersionTest {
    private final LocalStore local = new LocalStore(DataVersion.FIRST);
    private final List<String> refusals = new ArrayList<>();

    @AfterEach
    void close() {
        local.close();
    }

    private boolean reachBeside(DataVersion otherMember) {
        return new StartingVersion(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent) {
                return version.isAfter(otherMember)
                        ? CompletableFuture.failedFuture(new DataVersionUnknownException(version, List.of("b")))
                        : super.agreeOn(version, withoutSilent);
            }
        }, refusals::add).reach();
    }

    private void storeSomething() {
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("k"), Value.EMPTY))));
    }

    @Test
    void aNewClusterGetsTheNewest() {
        assertThat(reachBeside(DataVersion.NEWEST)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void aNewClusterWithAMemberOfThePreviousReleaseGetsThatOne() {
        assertThat(reachBeside(DataVersion.PREVIOUS)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.PREVIOUS);
        assertThat(refusals).isEmpty();
    }

    @Test
    void oldDataStaysOpenToThePreviousRelease() {
        storeSomething();

        assertThat(reachBeside(DataVersion.NEWEST)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.PREVIOUS);
    }

    @Test
    void anOlderMemberStopsThisOne() {
        storeSomething();

        assertThat(reachBeside(new DataVersion(6))).isFalse();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.FIRST);
        assertThat(refusals).singleElement().asString().contains("an older one: b.", "Stop all members");
    }
}
