package dev.roster.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.registry.Instance;
import dev.roster.client.RosterRejectedException;
import dev.roster.routing.LatencyBuckets;
import dev.roster.spring.discovery.RosterServiceInstance;
import dev.roster.spring.testing.TextCalls;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.function.ServerResponse;

class CallRecorderTest {
    private static final DefaultResponse CHOICE = new DefaultResponse(
            new DefaultServiceInstance("a", "orders", "127.0.0.1", 80, false));

    private final List<CallCountRequest> sent = new ArrayList<>();
    private final List<CallReportRequest> rejected = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private boolean canary = true;
    private boolean unreachable;
    private final OutlierDetector outliers = new OutlierDetector(new RosterCallsProperties(),
            service -> Set.of("a", "b"), nanos::get);
    private final CallRecorder recorder = new CallRecorder(instance -> new CallTarget("orders", "a", "2"),
            new CallReporter(service -> canary, this::receive), outliers, nanos::get);

    @Test
    void countsAGrpcCallThatItsCallerEndsOnlyIfItWaitedForIt() {
        GrpcCalls calls = new GrpcCalls(recorder);
        RosterServiceInstance instance = new RosterServiceInstance(
                new Instance("default", "orders", "a", "127.0.0.1", 1, false,
                        Duration.ofSeconds(30), null, Map.of(), Instant.EPOCH, 1));
        MethodDescriptor<?, ?> watch = TextCalls.method("test.Stock/Watch",
                MethodDescriptor.MethodType.SERVER_STREAMING);
        calls.begin(instance, TextCalls.GET).accept(Status.CANCELLED);
        List<Consumer<Status>> late = Stream.of(TextCalls.GET, TextCalls.GET, watch, watch, watch)
                .map(method -> calls.begin(instance, method)).toList();

        nanos.set(1_000_000_000);
        late.get(0).accept(Status.CANCELLED);
        late.get(1).accept(Status.DEADLINE_EXCEEDED);
        late.get(2).accept(Status.CANCELLED);
        late.get(3).accept(Status.DEADLINE_EXCEEDED);
        late.get(4).accept(Status.NOT_FOUND);
        nanos.addAndGet(CallRecorder.OVERDUE.toNanos());
        recorder.tick();

        assertThat(sent).singleElement().satisfies(count -> {
            assertThat(count.errors()).isEqualTo(2);
            assertThat(count.clientErrors()).isEqualTo(1);
            assertThat(count.latencies()).startsWith(1).endsWith(2).filteredOn(one -> one > 0).hasSize(2);
        });
    }

    @Test
    void serverErrorsAndExceptionsAreFailures() {
        List<Request<Object>> equalRequests = Stream.generate(this::start).limit(5).toList();
        nanos.set(2_000_000);
        complete(equalRequests.get(0), response(HttpStatus.OK));
        complete(equalRequests.get(1), response(HttpStatus.NOT_FOUND));
        complete(equalRequests.get(2), response(HttpStatus.BAD_GATEWAY));
        complete(equalRequests.get(3), ServerResponse.status(500).build());
        recorder.onComplete(new CompletionContext<>(CompletionContext.Status.FAILED, new IOException(),
                equalRequests.get(4), CHOICE));
        recorder.tick();

        assertThat(sent).containsExactly(new CallCountRequest("orders", "2", 3, List.of(0, 0, 5), 1));
    }

    @Test
    void aCallWithoutAnEndCountsOnceAsSlow() {
        Request<Object> request = start();
        nanos.set(CallRecorder.OVERDUE.toNanos());
        recorder.tick();
        assertThat(sent.get(0).latencies()).hasSize(LatencyBuckets.COUNT).endsWith(1);

        complete(request, response(HttpStatus.OK));
        recorder.tick();
        assertThat(sent).hasSize(1);
    }

    @Test
    void aLongStreamCountsOnceWithTheLatencyOfItsHeaders() {
        CallWatch watch = CallWatch.offer();
        complete(start(), response(HttpStatus.OK));
        nanos.set(CallRecorder.OVERDUE.toNanos());
        recorder.tick();
        watch.end(true);
        recorder.tick();

        assertThat(sent).containsExactly(new CallCountRequest("orders", "2", 0, List.of(1)));
    }

    @Test
    void bodiesThatEndEarlyWithoutAnExceptionEjectTheirInstance() throws IOException {
        for (int i = 0; i < 5; i++) {
            WatchedBody body = new WatchedBody(CallWatch.offer(), "GET", 200, 100);
            complete(start(), response(HttpStatus.OK));
            assertThat(body.wrap(new ByteArrayInputStream(new byte[99])).readAllBytes()).hasSize(99);
        }

        assertThat(outliers.notEjected(List.of(CHOICE.getServer()))).isEmpty();
    }

    @Test
    void reportsSeldomWithoutACanaryAndNeverRepeats() {
        canary = false;
        for (int second = 0; second < 25; second++) {
            unreachable = second < 10;
            complete(start(), response(HttpStatus.OK));
            recorder.tick();
        }

        assertThat(sent).containsExactly(new CallCountRequest("orders", "2", 0, List.of(10)));
    }

    @Test
    void aServerThatRejectsCallsWithoutAnInstanceStillGetsTheOthers() {
        for (int second = 0; second < 30; second++) {
            recorder.recordWithoutInstance("vets");
            complete(start(), response(HttpStatus.OK));
            recorder.tick();
        }

        assertThat(rejected).containsExactly(new CallReportRequest(List.of(), Map.of("vets", 1)));
        assertThat(sent).hasSize(30);
    }

    private void receive(CallReportRequest report) {
        if (report.withoutInstance() != null) {
            rejected.add(report);
            throw new RosterRejectedException(new Problem(URI.create("about:blank"), "", 400, "", "", "", null, null,
                    List.of(), null, null, null));
        }
        if (unreachable) {
            throw new IllegalStateException("unreachable");
        }
        sent.addAll(report.calls());
    }

    private Request<Object> start() {
        Request<Object> request = new DefaultRequest<>("context");
        recorder.onStartRequest(request, CHOICE);
        return request;
    }

    private void complete(Request<Object> request, Object response) {
        recorder.onComplete(new CompletionContext<>(CompletionContext.Status.SUCCESS, request, CHOICE, response));
    }

    private static ResponseData response(HttpStatus status) {
        return new ResponseData(status, new HttpHeaders(), null, null);
    }
}
