package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EarlyVersionAgreementTest {
    @AutoClose
    private final LocalStore local = new LocalStore();
    private int asked;

    @Test
    void triesUntilAllMembersAreThereAndThenRests() {
        EarlyVersionAgreement agreement = new EarlyVersionAgreement(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<Void> agreeOn(DataVersion version) {
                return ++asked < 3
                        ? CompletableFuture.failedFuture(new DataVersionUnknownException(version, List.of("member-3")))
                        : super.agreeOn(version);
            }
        }, () -> true);

        for (int i = 0; i < 5; i++) {
            agreement.run();
        }

        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.ORIGINS);
        assertThat(asked).isEqualTo(3);
    }
}
