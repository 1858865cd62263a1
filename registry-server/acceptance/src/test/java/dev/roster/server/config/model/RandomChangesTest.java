package dev.roster.server.config.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.git.GitSource.Edits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sequences of every way to change configuration keep the invariants of {@link ChangeModel} and {@link DecisionModel}.
 * {@code -Droster.changes.steps}
 * says how many steps, and {@code -Droster.changes.seed} repeats a run.
 */
class RandomChangesTest {

    private static final int STEPS = Integer.getInteger("roster.changes.steps", 2_000);
    private static final long SEED = Long.getLong("roster.changes.seed", new Random().nextInt(1_000_000_000));
    private static final int STEPS_OF_A_SEED = 1_000;

    @Test
    void keepsTheInvariants(@TempDir Path directory) throws IOException {
        System.out.println("roster.changes.seed=" + SEED + ", " + STEPS + " steps");
        Map<String, Integer> accepted = new TreeMap<>();
        long end = SEED + Math.ceilDiv(STEPS, STEPS_OF_A_SEED);
        // A rare step may need some more seeds until it is accepted once.
        for (long seed = SEED; seed < end || (seed < end + 30 && accepted.containsValue(0)); seed++) {
            try (ConfigCenter center = new ConfigCenter(Files.createDirectory(directory.resolve("seed-" + seed)),
                    seed % 2 == 0 ? Edits.COMMIT : Edits.REFUSE)) {
                RandomChanges changes = new RandomChanges(new Random(seed), center, accepted);
                for (int step = 0; step < STEPS_OF_A_SEED; step++) {
                    changes.step();
                }
                changes.finish();
            } catch (AssertionError e) {
                throw new AssertionError("roster.changes.seed=" + seed + ": " + e.getMessage(), e);
            }
        }
        System.out.println("Accepted steps: " + accepted);
        assertThat(accepted).allSatisfy((step, count) -> assertThat(count).as(step).isPositive());
    }
}
