package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.store.KeyRange;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store that returns an older version of a secret than it has before. */
class SecretVersionsTest extends ReferenceFixture {
    private static final KeyRange VERSIONS = KeyRange.prefix("config/secret-store-versions/");

    @BeforeEach
    void publishTheSecondVersion() {
        serve(2);
        publish(LOGIN);
    }

    private void serve(int version) {
        rotate(version);
        remote.writtenAt = Instant.EPOCH.plusNanos(version);
    }

    @Test
    void aNewLeaderIgnoresItAndReportsNothing() {
        serve(1);

        poller().round();

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(causes()).isEmpty();
    }

    @Test
    void aPublicationDoesNotUseIt() {
        serve(1);

        assertThatThrownBy(() -> publish(ADMIN, item("orders-api"), DocumentFormat.PROPERTIES, LOGIN))
                .hasMessageContaining("older version of orders/db");
    }

    @Test
    void itIsReportedAfterAMinuteAndAcceptedIfItPersists() {
        serve(1);

        pollEachSecond(14 * 60);
        assertThat(delivered()).isEqualTo(login(2));
        assertThat(causes()).containsOnly(Cause.UNREACHABLE);

        pollEachSecond(2 * 60);
        assertThat(delivered()).isEqualTo(login(1));
        assertThat(causes()).isEmpty();
    }

    @Test
    void oneReplicaThatStaysBehindIsNeverBelieved() {
        for (int round = 0; round < 100; round++) {
            serve(round % 10 == 9 ? 2 : 1);
            poll();

            assertThat(delivered()).isEqualTo(login(2));
        }
    }

    @Test
    void anotherPrefixNamesAnotherSecret() {
        serve(1);
        remote.secrets.put("new/orders/db", remote.secrets.get("orders/db"));

        remote.bind(local, vault, HERE, "new/", "orders*", "orders/*");
        poll();

        assertThat(delivered()).isEqualTo(login(1));
    }

    @Test
    void aVersionIsWrittenOnceAndForgottenWithItsLastReference() {
        long revision = local.revision();
        poll();
        assertThat(local.revision()).isEqualTo(revision);

        publish("a=b");
        local.pass(Duration.ofDays(2));
        poll();
        poll();

        assertThat(local.store.view().count(VERSIONS)).isZero();
    }

    @Test
    void versionsAreRemovedWithTheirStore() {
        publish("a=b");

        stores.remove(ADMIN, HERE, "vault");

        assertThat(local.store.view().count(VERSIONS)).isZero();
    }
}
