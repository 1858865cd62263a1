package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Txn;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StorePollerTest extends ReferenceFixture {

    @Test
    void aRotationKeepsTheVersionAndChangesRevisionAndHash() {
        ReleaseEntry published = publish(LOGIN).entry();
        rotate(2);
        poll();

        Release rotated = shown(ORDERS, SecretForm.PLAIN);
        assertThat(rotated.content()).isEqualTo(login(2));
        assertThat(rotated.entry().version()).isEqualTo(1);
        assertThat(rotated.entry().revision()).isGreaterThan(published.revision())
                .isLessThanOrEqualTo(local.revision());
        assertThat(rotated.entry().contentHash()).isNotEqualTo(published.contentHash());
    }

    @Test
    void aThousandReferencesToAHundredSecretsCostAHundredReadsAndNoWrite() {
        for (int i = 0; i < 1000; i++) {
            remote.secrets.put("orders/" + i % 100, Map.of("v", "old"));
            publish(ADMIN, item("orders-" + i), DocumentFormat.PROPERTIES, "a={vault}orders/" + i % 100 + "#v");
        }
        long revision = local.revision();
        for (int round = 0; round < 3; round++) {
            remote.reads.clear();
            poll();
            local.pass(Duration.ofSeconds(5));
            poller.round();
            assertThat(remote.reads).hasSize(100).doesNotHaveDuplicates();
        }
        assertThat(local.revision()).isEqualTo(revision);

        remote.secrets.replaceAll((_, _) -> Map.of("v", "new"));
        poll();
        assertThat(IntStream.range(0, 1000).mapToObj(i -> shown(item("orders-" + i), SecretForm.PLAIN).content()))
                .containsOnly("a=new");
    }

    @ParameterizedTest
    @EnumSource(names = {"SEALED", "UNAUTHENTICATED", "NOT_FOUND", "TIMEOUT", "TOO_LARGE"})
    void aFailureKeepsTheValueAndIsWrittenOnce(Cause cause) {
        publish(LOGIN);
        remote.failure = _ -> cause;
        poll();
        long revision = local.revision();
        poll();

        assertThat(local.revision()).isEqualTo(revision);
        assertThat(delivered()).isEqualTo(login(1));
        assertThat(causes()).containsExactly(cause, cause);
        assertThat(meters.get("roster.config.references.stale").gauge().value()).isEqualTo(30);
        remote.failure = _ -> null;
        poll();
        assertThat(causes()).isEmpty();
    }

    @Test
    void anotherCauseHasItsOwnTimeAndTheValueKeepsAging() {
        publish(LOGIN);
        for (Cause cause : List.of(Cause.NOT_FOUND, Cause.SEALED, Cause.UNAUTHENTICATED)) {
            remote.failure = _ -> cause;
            poll();
        }

        assertThat(stores.find(ADMIN, HERE, "vault").orElseThrow().failure().since()).isEqualTo(local.clock.instant());
        assertThat(meters.get("roster.config.references.stale").gauge().value()).isEqualTo(60);
    }

    @Test
    void aUserNameDoesNotChangeWithoutItsPassword() {
        publish(LOGIN);
        remote.secrets.put("orders/db", Map.of("username", "u2"));
        poll();

        assertThat(delivered()).isEqualTo(login(1));
        assertThat(causes()).containsExactly(Cause.NOT_FOUND, Cause.NOT_FOUND);
    }

    @Test
    void secretsThatHangDoNotStopTheOthers() {
        publish(LOGIN);
        for (int i = 0; i < 3; i++) {
            remote.secrets.put("orders/a" + i, Map.of("v", "1"));
            publish(ADMIN, item("orders-" + i), DocumentFormat.PROPERTIES, "a={vault}orders/a" + i + "#v");
        }
        remote.failure = path -> path.startsWith("orders/a") ? Cause.TIMEOUT : null;
        rotate(2);
        poll();
        poll();

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(causes()).hasSize(3);
    }

    @Test
    void anItemThatLostAccessGetsNoNewValue() {
        publish(LOGIN);
        publish(ADMIN, item("orders-api"), DocumentFormat.PROPERTIES, LOGIN);
        remote.bind(local, vault, HERE, null, "orders-api", "orders/*");
        rotate(2);
        poll();

        assertThat(delivered()).isEqualTo(login(1));
        assertThat(shown(item("orders-api"), SecretForm.PLAIN).content()).isEqualTo(login(2));
        assertThat(causes()).containsOnly(Cause.NOT_ALLOWED);
        assertThatThrownBy(() -> releases.rollBack(ADMIN, ORDERS, 1L, 1, null)).hasMessageContaining("may not refer");
    }

    @Test
    void aDeposedLeaderCannotBringBackAnOlderValue() {
        publish(LOGIN);
        rotate(2);
        remote.meanwhile = () -> {
            rotate(3);
            poller().round();
        };
        poll();

        assertThat(delivered()).isEqualTo(login(3));
    }

    @Test
    void aRestoreIsFollowedByAPollAtOnce() {
        publish(LOGIN);
        poll();
        rotate(2);
        Outcome.await(local.store.commit(Txn.when(List.of(),
                new PutKey(RestoreMark.KEY, RestoreMark.next(local.store.view(), "backup", local.clock.instant(), 0,
                        local.clock.instant())))));
        poller.round();

        assertThat(delivered()).isEqualTo(login(2));
    }

    @Test
    void otherItemsFollowAPublicationThatHasSeenARotation() {
        publish(LOGIN);
        poll();
        rotate(2);
        publish(ADMIN, item("orders-prod"), DocumentFormat.PROPERTIES, "password={vault}orders/db#password");
        local.pass(Duration.ofSeconds(1));
        poller.round();

        assertThat(delivered()).isEqualTo(login(2));
    }

    @Test
    void aStaticRoleIsReadWhenItsTtlEnds() {
        stores.set(ADMIN, HERE, "vault", 1,
                MemorySecretStore.request(StoreConnection.Type.VAULT_DATABASE, null, "*", "*"));
        poll();
        Instant due = local.clock.instant().plusSeconds(10);
        remote.rotatesIn = () -> Collections.max(List.of(Duration.ZERO, Duration.between(local.clock.instant(), due)));
        publish(LOGIN);
        for (int second = 1; second <= 13; second++) {
            rotate(second == 13 ? 2 : 1);
            local.pass(Duration.ofSeconds(1));
            poller.round();
        }

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(remote.reads).as("the write, the TTL, and seconds 10 to 13").hasSize(6);
    }

    @Test
    void aStaticRoleIsReadEveryFiveSecondsWhileItsRotationIsLate() {
        remote.rotatesIn = () -> Duration.ZERO;
        publish(LOGIN);
        poll();
        poll();
        remote.reads.clear();

        pollEachSecond(10);
        rotate(2);
        pollEachSecond(5);

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(remote.reads).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 10", "3, 20", "7, 60"})
    void underARateLimitEverySecretGetsItsTurn(int reads, int seconds) {
        for (int i = 0; i < 20; i++) {
            remote.secrets.put("orders/" + i, Map.of("v", "old"));
            publish(ADMIN, item("orders-" + i), DocumentFormat.PROPERTIES, "a={vault}orders/" + i + "#v");
        }
        Map<Long, Integer> used = new HashMap<>();
        remote.isThrottled = _ -> used.merge(local.clock.instant().getEpochSecond() / seconds, 1, Integer::sum) > reads;

        for (String value : List.of("second", "third")) {
            remote.secrets.replaceAll((_, _) -> Map.of("v", value));
            pollEachSecond(2 * (20 / reads + 1) * seconds + 30);

            assertThat(IntStream.range(0, 20).mapToObj(i -> shown(item("orders-" + i), SecretForm.PLAIN).content()))
                    .containsOnly("a=" + value);
        }
    }

    @Test
    void aSecretThatIsAlwaysThrottledIsReportedAndDoesNotStopTheOthers() {
        remote.secrets.put("orders/a", Map.of("v", "1"));
        publish(ADMIN, item("orders-a"), DocumentFormat.PROPERTIES, "a={vault}orders/a#v");
        publish(LOGIN);
        remote.isThrottled = "orders/a"::equals;

        pollEachSecond(30);
        assertThat(causes()).isEmpty();
        rotate(2);
        pollEachSecond(90);

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(causes()).containsExactly(Cause.UNREACHABLE);
    }

    @Test
    void theValuesOfAStaticRoleAreNotDecodedUntilItIsDue() {
        remote.rotatesIn = () -> Duration.ofHours(1);
        publish(LOGIN);
        List<Object> ranges = new ArrayList<>();
        StorePoller observed = new StorePoller(new ForwardingStore(local.store) {
            @Override
            public ReadView view() {
                ReadView view = super.view();
                return (ReadView) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ReadView.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("read")) {
                                ranges.add(arguments[0]);
                            }
                            return method.invoke(view, arguments);
                        });
            }
        }, vault, remote.clients, new AuditLog(), Runnable::run, local.clock, meters);
        for (int second = 0; second < 5; second++) {
            observed.round();
            local.pass(Duration.ofSeconds(1));
        }

        assertThat(ranges).containsOnlyOnce(ReferenceValues.keys(HERE));
    }

    @Test
    void aRemovedReferenceIsForgottenAfterADay() {
        publish(LOGIN);
        releases.delete(ADMIN, ORDERS, 1L);
        local.pass(StorePoll.KEPT);
        poll();
        assertThat(local.store.view().count(ReferenceValues.ALL)).isZero();

        rotate(2);
        releases.undelete(ADMIN, ORDERS, 2L, null);
        assertThat(delivered()).isEqualTo(login(2));
    }

    /** Whatever happens, clients get a matching pair that never gets older, and can tell when it changes. */
    @RepeatedTest(10)
    void loginsOnlyMoveForward() {
        long seed = Long.getLong("roster.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        KeyRotation keys = new KeyRotation(local.store, vault, wrapping,
                List.of(new SealedBindings(), new ReferenceValues.Records()), local.clock);
        publish(LOGIN);
        Release last = shown(ORDERS, SecretForm.PLAIN);
        int generation = 1;
        int least = 1;
        for (int step = 0; step < 150; step++) {
            long version = last.entry().version();
            switch (random.nextInt(8)) {
                case 0 -> rotate(++generation);
                case 1 -> publish(LOGIN + "step=" + step);
                case 2 -> publish("step=" + step);
                case 3 -> releases.rollBack(ADMIN, ORDERS, version, Math.max(1, version - random.nextInt(5)), null);
                case 4 -> remote.failure = random.nextBoolean() ? _ -> null : _ -> Cause.UNREACHABLE;
                case 5 -> poller.follow();
                case 6 -> {
                    keys.rotate(ADMIN, HERE);
                    IntStream.range(0, 5).forEach(_ -> keys.round());
                }
                default -> {
                    poll();
                    least = remote.failure.apply("") == null ? generation : least;
                }
            }
            Release now = shown(ORDERS, SecretForm.PLAIN);
            if (now.content().startsWith("user=")) {
                assertThat(now.content()).as("seed %d, step %d", seed, step).startsWith(login(least));
            }
            assertThat(now.entry().revision() > last.entry().revision()).as("seed %d, step %d", seed, step)
                    .isEqualTo(now.entry().version() != version || !now.content().equals(last.content()));
            last = now;
        }
    }

    @Test
    void theExpiryOfACredentialIsAnnouncedAWeekAndADayAhead() {
        publish(LOGIN);
        Instant end = local.clock.instant().plus(Duration.ofDays(10));
        List<Long> daysAhead = new ArrayList<>();
        CredentialExpiry before = null;

        for (int step = 0; step < 19; step++) {
            // Each leader computes a slightly different time.
            remote.credentialExpiry = end.plusSeconds(step % 3);
            local.pass(Duration.ofHours(12).plusMinutes(1));
            poller().round();
            CredentialExpiry now = CredentialExpiry
                    .read(local.store.view().read(CredentialExpiry.ALL, 1).keys().getFirst());
            if (now.warnsAfter(before)) {
                daysAhead.add(Duration.between(local.clock.instant(), end).toDays());
            }
            before = now;
        }

        assertThat(daysAhead).containsExactly(6L, 0L);
        assertThat(stores.find(ADMIN, HERE, "vault").orElseThrow().expiresSoonAfter(local.clock.instant())).isTrue();
        remote.credentialExpiry = null;
        remote.bind(local, vault, HERE, null, "orders*", "orders/*");
        assertThat(stores.find(ADMIN, HERE, "vault").orElseThrow().credentialExpiresAt()).isNull();
        poll();
        assertThat(local.store.view().count(CredentialExpiry.ALL)).isZero();
    }
}
