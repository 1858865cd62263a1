package dev.roster.spring.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ForecastRequest;
import dev.roster.api.Problem;
import dev.roster.client.RosterRejectedException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ForecastSenderTest {

    @Test
    void pausesForLongOnlyAfterALastingRejection() {
        assertThat(List.of(401, 429)).allSatisfy(status -> assertThat(minutesAfter(status)).isBetween(4L, 5L));
        assertThat(List.of(400, 403, 409)).allSatisfy(status -> assertThat(minutesAfter(status)).isBetween(59L, 60L));
    }

    private static long minutesAfter(int status) {
        List<Duration> pauses = new ArrayList<>();
        new ForecastSender(() -> new ForecastRequest(List.of(), null), forecast -> {
            throw new RosterRejectedException(new Problem(URI.create("about:blank"), "", status, "", "", "", null,
                    null, List.of(), null, null, null));
        }, time -> pauses.add(time) && pauses.size() < 2, new Random(1)).run();
        return pauses.get(1).toMinutes();
    }
}
