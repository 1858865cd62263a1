package dev.roster.spring.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.client.PropertyMetadata;
import dev.roster.client.RosterRejectedException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetadataSenderTest {
    private static final Random NO_JITTER = new Random() {
        @Override
        public double nextDouble() {
            return 0;
        }
    };

    /** Returns what a sender does when the server responds with these statuses and then accepts. */
    private static List<String> run(int pausesUntilStop, Integer... statuses) {
        Deque<Integer> responses = new ArrayDeque<>(List.of(statuses));
        List<String> steps = new ArrayList<>();
        int[] pauses = {0};
        new MetadataSender(() -> {
            steps.add("collect");
            return new PropertyMetadata(List.of(), Map.of(), Set.of());
        }, metadata -> {
            steps.add("send");
            if (!responses.isEmpty()) {
                throw new RosterRejectedException(new Problem(URI.create("about:blank"), "", responses.remove(), "", "",
                        "", null, null, List.of(), null, null, null));
            }
        }, time -> steps.add(time.toString()) && ++pauses[0] < pausesUntilStop, NO_JITTER).run();
        return steps;
    }

    @Test
    void retriesSoonAfterATemporaryFailure() {
        assertThat(run(9, 429, 401)).containsExactly("PT3S", "collect", "send", "PT10S", "send", "PT20S", "send");
    }

    @Test
    void retriesRarelyWithAFullQuota() {
        assertThat(run(9, 409, 409, 409)).containsExactly("PT3S", "collect", "send", "PT1H", "send", "PT1H", "send",
                "PT1H", "send");
    }

    @Test
    void doesNotRepeatWhatWouldBeRejectedAgain() {
        assertThat(List.of(400, 403, 413))
                .allSatisfy(status -> assertThat(run(9, status)).containsExactly("PT3S", "collect", "send"));
    }

    @Test
    void endsWhenTheApplicationStops() {
        assertThat(run(1)).containsExactly("PT3S");
        assertThat(run(2, 409)).containsExactly("PT3S", "collect", "send", "PT1H");
    }
}
