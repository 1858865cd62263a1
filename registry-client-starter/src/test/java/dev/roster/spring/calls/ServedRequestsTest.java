package dev.roster.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.api.Problem;
import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RequestReportResult;
import dev.roster.client.RosterRejectedException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Spring's mock requests stand for a web server, which {@code BadChangesIT} has. */
class ServedRequestsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ServedCounter counter = new ServedCounter(path -> path.startsWith("/actuator"), nanos::get);
    private final List<RequestReportRequest> sent = new ArrayList<>();
    private long itemVersion = 1;
    private int rejection;
    private final ServedReporter reporter = new ServedReporter(counter, "process",
            () -> new ServedReporter.Identity("one", "1", Map.of("shop/orders", itemVersion), false), this::receive);

    @Test
    void aServletRequestCountsOnceByItsOutcome() throws Exception {
        ServedServletFilter filter = new ServedServletFilter(counter);
        for (String path : List.of("/orders", "/actuator/health")) {
            filter.doFilter(new MockHttpServletRequest("GET", path), new MockHttpServletResponse(),
                    (request, response) -> ((HttpServletResponse) response).sendError(404));
        }
        assertThatThrownBy(() -> filter.doFilter(new MockHttpServletRequest(), new MockHttpServletResponse(),
                (request, response) -> {
                    response.flushBuffer();
                    throw new IOException("cut off");
                })).hasMessage("cut off");
        MockHttpServletRequest later = new MockHttpServletRequest();
        MockHttpServletResponse response = new MockHttpServletResponse();
        MockHttpServletRequest probe = new MockHttpServletRequest();
        probe.addHeader("User-Agent", "kube-probe/1.34");
        filter.doFilter(probe, new MockHttpServletResponse(), (request, itsResponse) -> {});
        later.setAsyncSupported(true);
        filter.doFilter(later, response, (request, itsResponse) -> request.startAsync(request, itsResponse));
        response.setStatus(503);
        later.getAsyncContext().complete();

        assertThat(counter.drain()).isEqualTo(new ServedCounter.Counts(2, 1, 0, 2, List.of(3)));
    }

    @Test
    void actuatorIsNotCountedBelowTheContextPathOfAWar() throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/shop/actuator/health");
        request.setContextPath("/shop");

        new ServedServletFilter(counter).doFilter(request, new MockHttpServletResponse(), (passed, response) -> {});

        assertThat(counter.drain().isEmpty()).isTrue();
    }

    @Test
    void aCancelledOrOverdueRequestTimesOutOnceAfterTheWarmUp() {
        ServedHttpHandler handler = new ServedHttpHandler(counter, (request, response) -> Mono.never());
        Supplier<Disposable> start = () -> handler
                .handle(MockServerHttpRequest.get("/").build(), new MockServerHttpResponse()).subscribe();
        start.get().dispose();
        assertThat(counter.drain().timeouts()).isZero();

        nanos.addAndGet(ServedCounter.WARM_UP.toNanos());
        start.get().dispose();
        Disposable overdue = start.get();
        nanos.addAndGet(ServedCounter.OVERDUE.toNanos());
        assertThat(counter.drain().timeouts()).isEqualTo(2);
        overdue.dispose();
        assertThat(counter.drain().isEmpty()).isTrue();
    }

    @Test
    void aChangeAndARiseAreReportedAtOnceAndApart() {
        serve(4, 200);
        itemVersion = 2;
        serve(3, 200);
        serve(1, 500);

        assertThat(sent).extracting(RequestReportRequest::process, one -> one.items().get("shop/orders"),
                one -> one.changed().size(), RequestReportRequest::errors, RequestReportRequest::latencies)
                .containsExactly(
                        tuple("process", 1L, 0, 0, List.of(1)), tuple(null, 1L, 0, 0, List.of(3)),
                        tuple(null, 2L, 1, 0, List.of(1)), tuple(null, 2L, 1, 1, List.of(3)));
    }

    @Test
    void anInstanceThatGetsNoMoreRequestsKeepsReportingItsFailures() {
        serve(5, 500);
        IntStream.range(0, 20).forEach(second -> reporter.tick());

        assertThat(sent.get(sent.size() - 1))
                .extracting(RequestReportRequest::consecutiveErrors, RequestReportRequest::latencies)
                .containsExactly(5, List.of());
    }

    @Test
    void aBusyServerIsAskedAtTheUsualInterval() {
        rejection = 429;
        serve(100, 500);

        assertThat(sent).hasSize(10);
    }

    @Test
    void aServerThatRejectsTheReportIsAskedOnceAMinute() {
        rejection = 400;
        serve(100, 500);

        assertThat(sent).hasSize(2);
    }

    private void serve(int seconds, int status) {
        for (int second = 0; second < seconds; second++) {
            counter.end(counter.begin("/", null), status);
            reporter.tick();
        }
    }

    private RequestReportResult receive(RequestReportRequest report) {
        sent.add(report);
        if (rejection != 0) {
            throw new RosterRejectedException(
                    new Problem(URI.create("about:blank"), "", rejection, "", "", "", null, null,
                            List.of(), null, null, null));
        }
        return new RequestReportResult(Duration.ofSeconds(10));
    }
}
