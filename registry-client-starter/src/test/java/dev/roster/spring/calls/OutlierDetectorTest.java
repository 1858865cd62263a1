package dev.roster.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class OutlierDetectorTest {
    private final List<ServiceInstance> instances = new ArrayList<>(IntStream.range(0, 10)
            .mapToObj(i -> new DefaultServiceInstance("i" + i, "orders", "127.0.0.1", 80 + i, false)).toList());
    private final AtomicLong seconds = new AtomicLong();
    private final OutlierDetector detector = new OutlierDetector(new RosterCallsProperties(),
            service -> instances.stream().map(ServiceInstance::getInstanceId).collect(Collectors.toSet()),
            () -> TimeUnit.SECONDS.toNanos(seconds.get()));

    @Test
    void ejectsAfterConsecutiveFailuresForLongerEachTime() {
        call(0, "xxxx.xxxx");
        assertThat(detector.available(instances)).isSameAs(instances);
        call(0, "x.xx");
        assertThat(availableAt(29)).hasSize(9).doesNotContain(instances.get(0));
        assertThat(availableAt(30)).hasSize(10);

        call(0, "x");
        assertThat(availableAt(89)).hasSize(9);
        assertThat(availableAt(90)).hasSize(10);
        call(0, ".xxxx");
        assertThat(availableAt(90)).hasSize(10);
    }

    @Test
    void ejectsABoundedShareAndNeverAWholeSubset() {
        IntStream.range(0, 10).forEach(i -> call(i, "xxxxx"));
        assertThat(availableAt(0)).hasSize(7);
        assertThat(detector.available(instances.subList(0, 2))).hasSize(2);

        instances.subList(4, 10).clear();
        detector.prune();
        assertThat(availableAt(0)).hasSize(3);
    }

    /** Each x is a failure, and each dot a success. */
    private void call(int instance, String outcomes) {
        outcomes.chars()
                .forEach(outcome -> detector.record(new CallTarget("orders", "i" + instance, null), outcome == 'x'));
    }

    private List<ServiceInstance> availableAt(long second) {
        seconds.set(second);
        return detector.available(instances);
    }
}
