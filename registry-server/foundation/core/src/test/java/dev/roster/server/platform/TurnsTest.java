package dev.roster.server.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.roster.server.platform.Turns.Turn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A thread that the test does not run stands for one that hangs. An object's host is its first letter. */
class TurnsTest {
    private final List<Runnable> threads = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final Turns turns = new Turns(2, 3, threads::add, () -> now);

    @Test
    void hostsAlternate() {
        new Turns(1, 1, Runnable::run, () -> now).round(() -> due("a1", "a2", "a3", "b1", "b2", "c1"));

        assertThat(done).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void slowTurnsFreeTheirSlotsForTheHostWithTheFewest() {
        round("a1", "a2", "a3", "a4");
        round("a1", "a2", "a3", "a4", "b1");
        assertThat(threads).hasSize(2);

        now = now.plus(Turns.PATIENCE);
        round("a1", "a2", "a3", "a4", "b1");
        threads.get(2).run();

        assertThat(done).containsExactly("b1");
    }

    @Test
    void aHangingHostGetsOnlySoManyThreads() {
        for (int i = 0; i < 10; i++) {
            round("a1", "a2", "a3", "a4", "a5");
            now = now.plus(Turns.PATIENCE);
        }
        assertThat(threads).hasSize(3);

        threads.getFirst().run();
        assertThat(done).containsExactly("a1", "a4", "a5");
    }

    @Test
    void dropsWhatIsNoLongerDue() {
        round("a1", "a2", "a3", "a4");
        round("a4");
        threads.forEach(Runnable::run);

        assertThat(done).containsExactly("a1", "a4", "a2");
    }

    @Test
    void doesNotRepeatATurnThatEndsWhileTheRoundLooks() {
        round("a1");
        turns.round(() -> {
            threads.removeFirst().run();
            return due("a1");
        });

        assertThat(threads).isEmpty();
    }

    @Test
    void anObjectThatFailsGoesToTheBack() {
        Turns own = Turns.onCallingThread();
        Consumer<String> work = one -> {
            done.add(one);
            if (one.equals("broken")) {
                throw new IllegalStateException();
            }
        };

        for (int i = 0; i < 2; i++) {
            assertThatIllegalStateException().isThrownBy(() -> own.round(List.of("broken", "a", "b"), work));
        }

        assertThat(done).containsExactly("broken", "a", "b", "broken");
    }

    @Test
    void theNextRoundThrowsTheFailureOfAnotherThreadAndGoesOn() {
        turns.round(() -> List.of(new Turn("a1", 'a', () -> {
            throw new IllegalStateException();
        })));
        threads.removeFirst().run();

        assertThatIllegalStateException().isThrownBy(() -> round("b1"));

        assertThat(threads).hasSize(1);
        round();
    }

    private void round(String... objects) {
        turns.round(() -> due(objects));
    }

    private List<Turn> due(String... objects) {
        return Stream.of(objects).map(one -> new Turn(one, one.charAt(0), () -> done.add(one))).toList();
    }
}
