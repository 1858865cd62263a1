package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.roster.api.config.BindingError;
import dev.roster.api.config.ConfigClient;
import dev.roster.api.config.DeliveryReportRequest;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.client.StubServer.Answer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConfigReporterTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-31T12:00:00Z"));
    private final AtomicLong version = new AtomicLong(1);
    private final AtomicInteger asked = new AtomicInteger();
    private final ManualScheduler scheduler = new ManualScheduler();
    private StubServer server;
    private RosterClient client;

    @BeforeEach
    void open() throws IOException {
        server = new StubServer().otherwise(Answer.json(204, ""));
        client = RosterClient.builder().address(server.address()).clock(now::get).scheduler(scheduler)
                .configClient(new ConfigClient("orders-1", null, Map.of("zone", "z1"))).build();
    }

    @AfterEach
    void close() {
        client.close();
        scheduler.shutdownNow();
        server.close();
    }

    @Test
    void tellsWhatHasChangedOnceHoweverOftenItChanges() {
        ConfigReporter reporter = client.reportConfig("orders-1", this::reports);
        for (int i = 0; i < 100; i++) {
            version.incrementAndGet();
            reporter.changed();
        }

        scheduler.runDelayed();

        assertThat(asked).hasValue(1);
        assertThat(server.asked()).singleElement().satisfies(one -> {
            assertThat(one.line()).isEqualTo("PUT /api/v1/namespaces/default/config-reports/orders-1");
            assertThat(one.body()).contains("\"fetchedVersion\":101", "\"message\":\"expected int\"",
                    "\"healthy\":true", "\"application\":\"orders\"");
        });
    }

    @Test
    void tellsTheSameAgainOnlyAfterAWhile() {
        ConfigReporter reporter = client.reportConfig("orders-1", this::reports);
        change(reporter);
        change(reporter);
        assertThat(asked).hasValue(2);
        assertThat(server.asked()).hasSize(1);

        now.updateAndGet(time -> time.plus(ConfigReporter.REPEAT));
        scheduler.runPeriodic();

        assertThat(server.asked()).hasSize(2);
    }

    @Test
    void triesAgainAfterAFailureButNotAfterARefusal() {
        server.next(Answer.problem(503, "overloaded", ", \"outcome\": \"not-done\""))
                .next(Answer.problem(403, "forbidden", ""));
        ConfigReporter reporter = client.reportConfig("orders-1", this::reports);
        change(reporter);
        assertThat(server.asked()).hasSize(1);

        scheduler.runPeriodic();
        assertThat(server.asked()).hasSize(2);

        scheduler.runPeriodic();
        assertThat(asked).hasValue(3);
        assertThat(server.asked()).hasSize(2);
    }

    @Test
    void tellsAnotherMemberEverything() {
        ConfigReporter reporter = client.reportConfig("orders-1", this::reports);
        change(reporter);

        reporter.moved();
        scheduler.runDelayed();

        assertThat(server.asked()).hasSize(2);
    }

    @Test
    void aSourceThatThrowsIsAskedAgain() {
        AtomicInteger calls = new AtomicInteger();
        ConfigReporter reporter = client.reportConfig("orders-1", () -> {
            if (calls.getAndIncrement() == 0) {
                throw new IllegalStateException("on purpose");
            }
            return reports();
        });
        change(reporter);
        assertThat(server.asked()).isEmpty();

        change(reporter);

        assertThat(server.asked()).hasSize(1);
    }

    @Test
    void endsWithTheClient() {
        ConfigReporter reporter = client.reportConfig("orders-1", this::reports);

        client.close();
        reporter.changed();

        assertThat(scheduler.getQueue().stream().filter(task -> !((Future<?>) task).isCancelled()))
                .isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> client.reportConfig("orders-1", this::reports));
    }

    @Test
    void saysWhoFollows() {
        client.watch().config("orders");

        assertThat(server.stream().request())
                .contains("\"client\":{\"instance\":\"orders-1\",\"labels\":{\"zone\":\"z1\"}}");
    }

    private void change(ConfigReporter reporter) {
        reporter.changed();
        scheduler.runDelayed();
    }

    private Map<String, DeliveryReportRequest> reports() {
        asked.incrementAndGet();
        return Map.of("default", new DeliveryReportRequest("orders", true,
                List.of(new ItemDeliveryRequest("orders", version.get(), 0L,
                        List.of(new BindingError("orders.limit", "expected int"))))));
    }

    /**
     * Unlike a real scheduler, runs delayed and periodic tasks only when the test says so, and on its thread. The first
     * periodic report has a random delay, so with a real one it may add a request at any point of a test.
     */
    private static final class ManualScheduler extends ScheduledThreadPoolExecutor {
        private final Queue<Runnable> delayed = new ConcurrentLinkedQueue<>();
        private final Queue<Runnable> periodic = new ConcurrentLinkedQueue<>();

        ManualScheduler() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            if (delay == 0) {
                return super.schedule(task, 0, unit);
            }
            delayed.add(task);
            return super.schedule(task, 1, TimeUnit.DAYS);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            periodic.add(task);
            return super.schedule(task, 1, TimeUnit.DAYS);
        }

        void runDelayed() {
            for (int left = delayed.size(); left > 0; left--) {
                delayed.remove().run();
            }
        }

        void runPeriodic() {
            periodic.forEach(Runnable::run);
        }
    }
}
