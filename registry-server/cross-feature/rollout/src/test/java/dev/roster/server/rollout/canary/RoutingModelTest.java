package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Random deployments, crashes, plans, verdicts and leader changes, in less time than a version takes to be forgotten. */
class RoutingModelTest extends Deployments {
    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());

    private final Set<String> rejected = new HashSet<>();
    private final List<String> steps = new ArrayList<>();
    private boolean planned;

    @RepeatedTest(20)
    void requestsGoWhereTheyMayAndAsReported(RepetitionInfo run) {
        Random random = new Random(SEED + run.getCurrentRepetition());
        for (int i = 0; i < 200; i++) {
            boolean existed = !instances.isEmpty();
            step(random);
            if (existed) {
                checkTraffic();
            }
            local.pass(Duration.ofSeconds(2));
            leader.driver.round();
            checkTraffic();
            if (planned) {
                CanaryStatus status = status();
                assertThat(status.actualPercent()).as(this::history)
                        .isCloseTo(traffic().getOrDefault(status.version(), 0), within(0.6));
                assertThat(status.phase() == CanaryPhase.ROLLED_BACK).as(this::history)
                        .isEqualTo(rejected.contains(status.version()));
            }
        }
    }

    private void step(Random random) {
        String version = Integer.toString(random.nextInt(1, 6));
        int kind = random.nextInt(10);
        if (kind < 4) {
            scale(version, random.nextBoolean() ? 0 : random.nextInt(1, 6));
            steps.add(instances.toString());
        } else if (kind < 6 || !planned) {
            // Five texts recur, which is what a rollback of the item amounts to.
            publish("canary: {version: '" + version + "', steps: [50]}");
            planned = true;
            steps.add("plan " + version);
        } else if (kind < 8) {
            CanaryAction action = CanaryAction.values()[random.nextInt(3)];
            act(action);
            rejected.remove(status().version());
            if (action == CanaryAction.ROLL_BACK) {
                rejected.add(status().version());
            }
            steps.add(action.name());
        } else if (kind == 8) {
            deleteItem();
            planned = false;
            steps.add("delete");
        } else {
            leader = random.nextBoolean() ? new Member("a", "b") : b;
            steps.add("election");
        }
    }

    private void checkTraffic() {
        Set<String> called = traffic().keySet();
        assertThat(called.isEmpty()).as(this::history).isEqualTo(instances.isEmpty());
        if (!rejected.containsAll(instances.keySet())) {
            assertThat(called).as(this::history).noneMatch(rejected::contains);
        }
    }

    private String history() {
        return "seed " + SEED + ": " + steps;
    }
}
