package dev.roster.spring.calls;

import dev.roster.spring.lane.MarkedInstance;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Times each attempt of a load-balanced call, up to the response headers. It has failed if it ends with an exception or a
 * status of 500 or more, or if its body is cut off before the call is {@link #OVERDUE}.
 *
 * <p>A call that its caller gives up on has failed too. Where {@link WebClientCalls} cannot see that, the call stays open,
 * and is counted as slow; otherwise a version that hangs would look healthy.
 */
final class CallRecorder implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    static final Duration OVERDUE = Duration.ofSeconds(30);

    /** A call that is cancelled sooner was probably no longer needed, as when another one of a {@code zip} has failed. */
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(250);

    /** Limit (Canaries): Open calls that an application times at once. */
    private static final int MAX_OPEN = 10_000;

    /** The statuses of calls that have none. */
    private static final int SUCCEEDED = 200;
    private static final int FAILED = 500;

    private static final boolean WEB = isPresent("org.springframework.http.client.ClientHttpResponse");
    private static final boolean MVC = isPresent("org.springframework.web.servlet.function.ServerResponse");

    private final Map<Attempt, OpenCall> open = new ConcurrentHashMap<>();
    private final Function<ServiceInstance, @Nullable CallTarget> targets;
    private final CallReporter reporter;
    private final OutlierDetector outliers;
    private final LongSupplier nanoTime;

    /** @param latency null until the headers have arrived */
    private record OpenCall(CallTarget target, long started, @Nullable CallWatch watch, @Nullable Long latency) {

        long nanos(long now) {
            return latency == null ? now - started : latency;
        }
    }

    /** Compares by identity, since concurrent requests can be equal. */
    private record Attempt(@Nullable Object request) {

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Attempt that && request == that.request;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(request);
        }
    }

    /** @param targets returns null for an instance of another registry */
    CallRecorder(Function<ServiceInstance, @Nullable CallTarget> targets, CallReporter reporter,
            OutlierDetector outliers,
            LongSupplier nanoTime) {
        this.targets = targets;
        this.reporter = reporter;
        this.outliers = outliers;
        this.nanoTime = nanoTime;
    }

    @Override
    @SuppressWarnings("rawtypes")
    public boolean supports(Class requestContext, Class response, Class server) {
        return ServiceInstance.class.isAssignableFrom(server);
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
        CallTarget target = target(choice);
        if (target != null && open.size() < MAX_OPEN) {
            Attempt attempt = new Attempt(request);
            CallWatch watch = WEB && request.getContext() instanceof RequestDataContext context
                    ? watchOf(context.getClientRequest())
                    : null;
            open.put(attempt, new OpenCall(target, nanoTime.getAsLong(), watch, null));
            if (watch != null) {
                watch.onCancel(() -> cancel(attempt));
            }
        }
    }

    private static @Nullable CallWatch watchOf(@Nullable RequestData data) {
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        return attributes != null && attributes.get(CallWatch.ATTRIBUTE) instanceof CallWatch watch ? watch : null;
    }

    private void cancel(Attempt attempt) {
        OpenCall call = open.get(attempt);
        if (call != null && call.nanos(nanoTime.getAsLong()) >= MIN_TIMEOUT.toNanos()) {
            finish(attempt, call, FAILED);
        }
    }

    private void finish(Attempt attempt, OpenCall call, int status) {
        if (open.remove(attempt, call)) {
            reporter.record(call.target(), status, call.nanos(nanoTime.getAsLong()));
            outliers.record(call.target(), status >= FAILED);
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        if (completion.status() == CompletionContext.Status.DISCARD) {
            // It does not name the service. DiscardedCalls counts it.
            return;
        }
        int status = completion.status() == CompletionContext.Status.FAILED
                ? FAILED
                : WEB ? status(completion.getClientResponse()) : SUCCEEDED;
        Attempt attempt = new Attempt(completion.getLoadBalancerRequest());
        OpenCall call = open.get(attempt);
        CallWatch watch = null;
        if (CallWatch.dependsOnBody(status)) {
            watch = call == null || call.watch() == null ? CallWatch.take() : call.watch();
        }
        if (call == null) {
            CallTarget target = target(completion.getLoadBalancerResponse());
            if (target != null) {
                outliers.record(target, status >= FAILED);
            }
        } else if (watch == null) {
            finish(attempt, call, status);
        } else {
            OpenCall reading = new OpenCall(call.target(), call.started(), watch, call.nanos(nanoTime.getAsLong()));
            open.replace(attempt, call, reading);
            watch.onEnd(cutOff -> finish(attempt, reading, cutOff ? FAILED : status));
        }
    }

    /**
     * Starts to time an attempt that does not pass through Spring Cloud LoadBalancer.
     *
     * @param request identifies the attempt
     * @param timed false counts only its status, as for a stream
     */
    void begin(Object request, CallTarget target, boolean timed) {
        if (open.size() < MAX_OPEN) {
            open.put(new Attempt(request), new OpenCall(target, nanoTime.getAsLong(), null, timed ? null : 0L));
        }
    }

    /** Ends an attempt that {@link #begin} has started. One that is overdue counts only for ejection. */
    void end(Object request, CallTarget target, int status) {
        Attempt attempt = new Attempt(request);
        OpenCall call = open.get(attempt);
        if (call == null) {
            outliers.record(target, status >= FAILED);
        } else {
            finish(attempt, call, status);
        }
    }

    /** Ends an attempt that its caller has cancelled. */
    void abandon(Object request) {
        Attempt attempt = new Attempt(request);
        cancel(attempt);
        open.remove(attempt);
    }

    void recordWithoutInstance(String service) {
        reporter.recordWithoutInstance(service);
    }

    /** Call once a second, from one thread. */
    void tick() {
        long now = nanoTime.getAsLong();
        open.forEach((attempt, call) -> {
            if (now - call.started() >= OVERDUE.toNanos() && open.remove(attempt, call)) {
                reporter.record(call.target(), SUCCEEDED, call.nanos(now));
                if (call.latency() != null) {
                    outliers.record(call.target(), false);
                }
            }
        });
        outliers.prune();
        reporter.tick();
    }

    private @Nullable CallTarget target(@Nullable Response<ServiceInstance> choice) {
        ServiceInstance instance = choice == null ? null : choice.getServer();
        // A lane's unfinished code must not count against the shared instances that call it.
        return instance == null || instance instanceof MarkedInstance ? null : targets.apply(instance);
    }

    private static int status(@Nullable Object response) {
        if (response instanceof ResponseData data) {
            return data.getHttpStatus() == null ? SUCCEEDED : data.getHttpStatus().value();
        }
        if (MVC && response instanceof ServerResponse ofGateway) {
            return ofGateway.statusCode().value();
        }
        // The blocking client passes the raw response only if reading its status has failed.
        return response instanceof ClientHttpResponse ? FAILED : SUCCEEDED;
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, CallRecorder.class.getClassLoader());
    }
}
