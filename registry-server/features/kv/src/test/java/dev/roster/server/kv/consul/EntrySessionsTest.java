package dev.roster.server.kv.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.fixture.Callers;
import dev.roster.server.kv.consul.Session.Behavior;
import dev.roster.server.kv.consul.Step.Verb;
import dev.roster.server.kv.consul.TransactionResult.Reason;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EntrySessionsTest extends EntriesFixture {

    private static final Duration MOMENT = Duration.ofMillis(1);

    private final Set<String> critical = new HashSet<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final SessionReaper reaper = new SessionReaper(store, sessions, (_, check) -> !critical.contains(check),
            Runnable::run, meters);

    @ParameterizedTest
    @CsvSource({"RELEASE, PT15S, PT15S", "DELETE, PT15S, PT15S", "RELEASE, PT0.001S, PT1S", "RELEASE, PT5M, PT1M"})
    void nobodyLocksDuringTheLockDelay(Behavior behavior, Duration asked, Duration delay) {
        String first = sessions.create(ADMIN, terms(behavior, asked), TIMEOUT);
        String second = session();
        lock("a", first);
        assertThat(lock("a", second)).containsExactly(Reason.OTHER_HOLDER);
        beforeNextCommit(() -> pass(delay.dividedBy(2)));

        sessions.destroy(ADMIN, first);

        assertThat(all()).hasSize(behavior == Behavior.RELEASE ? 1 : 0);
        pass(delay.minus(MOMENT));
        assertThat(lock("a", second)).containsExactly(Reason.LOCK_DELAY);
        pass(MOMENT);
        assertThat(lock("a", second)).isEmpty();
        assertThat(attributes("a").lockIndex()).isEqualTo(behavior == Behavior.RELEASE ? 2 : 1);
        assertThat(store.leases()).isEmpty();
    }

    @Test
    void onlyASessionWithoutATimeoutOutlivesTheLongestOne() {
        Duration longest = Duration.ofDays(365);
        lock("timed", sessions.create(ADMIN, terms(Behavior.DELETE, DELAY), longest));
        lock("lasting", sessions.create(ADMIN, terms(Behavior.DELETE, DELAY), Duration.ZERO));
        assertThat(all()).hasSize(2);

        pass(longest);
        reaper.reap();

        assertThat(all()).containsExactly("lasting=");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSessionEndsWhenNoPermittedCallerReportsItsAgent(boolean newLeader) {
        Caller owner = granted("owner", "application kv/a*");
        lock("lasting", sessions.create(owner, terms(Behavior.DELETE, DELAY), Duration.ZERO, DELAY));
        lock("timed", sessions.create(owner, terms(Behavior.DELETE, DELAY), TIMEOUT, DELAY));
        lock("without", session());
        pass(DELAY.minus(MOMENT));
        assertThat(sessions.reportAgent(owner, "node")).isEqualTo(2);
        pass(DELAY.minus(MOMENT));
        reaper.reap();
        assertThat(all()).containsExactly("lasting=", "without=");

        assertThat(sessions.reportAgent(granted("other", "application kv/a*"), "node")).isZero();
        assertThat(sessions.reportAgent(owner, "nod")).isZero();
        pass(MOMENT);
        if (newLeader) {
            reaper.reset();
        }
        reaper.reap();

        assertThat(all()).containsExactly("without=");
    }

    @Test
    void theMarkersOfAnAgentsSessionKeepTheirFormatAndEndWithIt() {
        String id = sessions.create(ADMIN, terms(Behavior.DELETE, DELAY), TIMEOUT, DELAY);

        assertThat(Stream.of("lease/" + id, "agent/node/" + id)
                .map(name -> store.view().find(sessions.layout().tree.own(name)).orElseThrow().value().toBytes()))
                .containsExactly(new byte[]{1, 1}, new byte[]{1});

        sessions.destroy(ADMIN, id);
        assertThat(store.leases()).isEmpty();
    }

    @Test
    void thereIsNoDelayAfterAReleaseOrIfNoneWasAskedFor() {
        String first = session();
        String second = sessions.create(ADMIN, terms(Behavior.RELEASE, Duration.ZERO), TIMEOUT);
        lock("a", first);

        commit(step(Verb.UNLOCK, "a", first));
        sessions.destroy(ADMIN, first);
        assertThat(lock("a", second)).isEmpty();
        sessions.destroy(ADMIN, second);
        assertThat(lock("a", session())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHolderWhoseTimeIsOverStaysInTheWayUntilALeaderEndsIt(boolean ledBefore) {
        if (ledBefore) {
            reaper.reap();
        } else {
            reaper.reset();
        }
        String first = sessions.create(ADMIN, terms(Behavior.RELEASE, DELAY), TIMEOUT);
        lock("a", first);
        pass(TIMEOUT.minus(MOMENT));
        assertThat(sessions.renew(ADMIN, first)).isPresent();
        pass(TIMEOUT.minus(MOMENT));
        if (ledBefore) {
            reaper.reap();
        } else {
            reaper.reset();
        }
        pass(MOMENT);

        assertThat(sessions.renew(ADMIN, first)).isEmpty();
        assertThat(lock("b", first)).containsExactly(Reason.NO_SESSION);
        assertThat(lock("a", session())).containsExactly(Reason.OTHER_HOLDER);
        long index = index("a");
        reaper.reap();

        assertThat(index("a")).isGreaterThan(index);
        assertThat(lock("a", session())).containsExactly(Reason.LOCK_DELAY);
        assertThat(meters.get("roster.consul.sessions.invalidated").tag("cause", "ttl").counter().count()).isOne();
    }

    @Test
    void endsWithItsCheckAlsoIfTheFirstAttemptFails() {
        String id = sessions.create(ADMIN, terms(Behavior.DELETE, DELAY, "db"), Duration.ZERO);
        lock("a", id);
        reaper.reap();
        critical.add("db");
        beforeNextCommit(() -> {
            throw new StoreUnavailableException(MOMENT);
        });

        reaper.reap();
        assertThat(all()).hasSize(1);
        reaper.reap();

        assertThat(all()).isEmpty();
        assertThat(sessions.find(ADMIN, id).found()).isEmpty();
    }

    @Test
    void aMemberThatIsBehindGivesNoLockThatIsHeldOrDelayedOrOfAnEndedSession() {
        String first = sessions.create(ADMIN, terms(Behavior.DELETE, DELAY), TIMEOUT);
        String second = session();
        behind = store.view();

        lock("a", first);
        assertThat(lock("a", second)).containsExactly(Reason.OTHER_HOLDER);
        sessions.destroy(ADMIN, first);
        assertThat(lock("a", second)).containsExactly(Reason.LOCK_DELAY);
        assertThat(lock("b", first)).containsExactly(Reason.NO_SESSION);
    }

    @Test
    void anEndMissesNoLockThatIsTakenMeanwhile() {
        String id = session();
        beforeNextCommit(() -> lock("a", id));
        lock("b", id);
        beforeNextCommit(() -> lock("c", id));

        sessions.destroy(ADMIN, id);

        assertThat(Stream.of("a", "b", "c").map(this::attributes)).containsOnly(new Entry.Attributes(0, 1, ""));
    }

    @Test
    void neitherAnEndNorAWriteTakesALockFromItsNewHolder() {
        String first = session();
        String second = session();
        lock("a", first);

        beforeNextCommit(() -> commit(step(Verb.UNLOCK, "a", first), step(Verb.LOCK, "a", second)));
        sessions.destroy(ADMIN, first);
        beforeNextCommit(() -> lock("b", second));
        commit(new Step(Verb.SET, "b", Value.EMPTY, 7, 0, ""));

        assertThat(attributes("a")).isEqualTo(new Entry.Attributes(0, 2, second));
        assertThat(attributes("b")).isEqualTo(new Entry.Attributes(7, 1, second));
    }

    @Test
    void aSessionIsOfItsOwnerAndOfThoseWhoWriteAllKeys() {
        Caller owner = granted("owner", "application kv/a*");
        Caller other = granted("other", "application kv/a*");
        String id = sessions.create(owner, terms(Behavior.DELETE, DELAY), TIMEOUT);
        commit(owner, step(Verb.LOCK, "a", id));

        assertThat(List.<Runnable>of(() -> sessions.destroy(other, id), () -> sessions.renew(other, id),
                () -> commit(other, step(Verb.LOCK, "a2", id)),
                () -> sessions.destroy(granted("owner", "application kv/b"), id),
                () -> sessions.create(Callers.of(Role.READER), terms(Behavior.DELETE, DELAY), TIMEOUT)))
                .allSatisfy(call -> assertThatThrownBy(call::run).isInstanceOf(ForbiddenException.class));
        assertThat(sessions.list(other, _ -> true).found()).isEmpty();
        assertThat(sessions.list(owner, _ -> true).found()).hasSize(1);
        sessions.destroy(ADMIN, id);
        assertThat(all()).isEmpty();
    }
}
