package dev.roster.console.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.registry.ValueCounts;
import dev.roster.console.gateway.StubApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceSnapshotTest {
    private static final ValueCounts NONE = new ValueCounts(0, List.of());

    private int calls;

    @Test
    void readsAgainWhenTheLastInstanceExpiresBetweenTheCalls() {
        ServiceSnapshot snapshot = read(call -> call == 1 ? 1 : 0);

        assertThat(snapshot.found().instances()).isEmpty();
        assertThat(snapshot.health()).isEqualTo(health(0));
    }

    @Test
    void readsAStableServiceOnce() {
        assertThat(read(_ -> 2).health()).isEqualTo(health(2));
        assertThat(calls).isEqualTo(2);
    }

    @Test
    void showsTheLastAttemptOfAServiceThatKeepsChanging() {
        ServiceSnapshot snapshot = read(call -> call);

        assertThat(snapshot.found().instances()).hasSize(5);
        assertThat(snapshot.health()).isEqualTo(health(6));
    }

    /** @param instancesAtCall the size of the service by the number of the call, from 1 */
    private ServiceSnapshot read(IntUnaryOperator instancesAtCall) {
        return ServiceSnapshot.read("default", "orders", new StubApi(request -> {
            int instances = instancesAtCall.applyAsInt(++calls);
            return request.contains("/service-report")
                    ? new ServiceReport("default", calls, 1, 0, List.of(health(instances)), List.of(), NONE, List.of(),
                            List.of(), null)
                    : new ServiceInstances("default", "orders", calls,
                            IntStream.range(0, instances).mapToObj(ServiceSnapshotTest::instance).toList());
        }).api());
    }

    private static ServiceHealth health(int instances) {
        return new ServiceHealth("orders", instances == 0 ? ServiceNeed.ATTENTION : ServiceNeed.WELL, null, instances,
                instances, NONE, NONE, 0, null, null, null);
    }

    private static Instance instance(int number) {
        return new Instance("default", "orders", "orders-" + number, "127.0.0.1", 8080 + number, false,
                Duration.ofSeconds(30), null, Map.of(), Instant.EPOCH, 1);
    }
}
