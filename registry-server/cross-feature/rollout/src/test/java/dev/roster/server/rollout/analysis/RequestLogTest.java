package dev.roster.server.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequestLogTest {
    private static final CallCounts COUNTS = CallCounts.of("", 0, 0, 0, Collections.nCopies(14, 5));

    private final RequestLog log = new RequestLog();

    @Test
    void holdsTenThousandServices() {
        for (long now = 0; now <= 400_000; now += 10_000) {
            for (int i = 0; i < 10_000; i++) {
                add("fleet", "service-" + i, "1", now, false);
            }
        }

        System.out.printf("10,000 services take %d MiB%n", log.memoryBytes() >> 20);
        assertThat(log.memoryBytes()).isLessThan(40 << 20);
        assertThat(candidate("service-9999", 400_000).last()).isZero();
        log.expire(800_000);
        assertThat(log.memoryBytes()).isZero();
    }

    @Test
    void oneCallerCannotUseUpTheMemory() {
        for (int i = 0; i < 50_000; i++) {
            add("greedy", "service-" + i, "x".repeat(1000), 0, false);
        }
        add("modest", "orders", "1", 0, false);

        assertThat(log.memoryBytes()).isLessThan(41 << 20);
        assertThat(candidate("orders", 0).total().calls()).isEqualTo(70);
    }

    @Test
    void anHourTakesFewSpansAndLosesNoRequest() {
        for (long now = 0; now < 3_600_000; now += 1000) {
            add("orders", "orders", "1", now, true);
        }

        assertThat(candidate("orders", 3_600_000).spans()).hasSizeLessThan(50);
        assertThat(candidate("orders", 3_600_000).total().calls()).isEqualTo(3600 * 70);
    }

    private void add(String caller, String service, String version, long now, boolean watched) {
        Map<ItemKey, Long> items = Map.of(item(service), 1L, item("application"), 1L, item("roster.flags." + service),
                1L);
        log.add(caller, key(service), new ServedReport("one", null, new Cohort(version, items, Set.of()),
                Duration.ofSeconds(1), COUNTS, 0), now, watched);
    }

    private Traffic candidate(String service, long now) {
        return log.of(new Change.Code(key(service), "1", null, Set.of()), key(service), now).candidate();
    }

    private static ItemKey item(String name) {
        return new ItemKey(NamespaceName.DEFAULT, new ItemName(name));
    }

    private static ServiceKey key(String service) {
        return new ServiceKey(NamespaceName.DEFAULT, new ServiceName(service));
    }
}
