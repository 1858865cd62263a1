package dev.roster.spring.lane;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.RequestHttpHeadersFilter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.observation.ClientRequestObservationContext;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * Marks the load-balanced requests of Spring Cloud Gateway Server MVC. Its header filters are not told whether a request is
 * one, so the load balancer's event notes that in the request.
 */
final class GatewayMvcMarks
        implements
            RequestHttpHeadersFilter,
            LoadBalancerLifecycle<Object, Object, ServiceInstance>,
            ObservationHandler<ClientRequestObservationContext> {
    private static final String ATTRIBUTE = GatewayMvcMarks.class.getName();

    /** The lane of the request that this thread is about to forward. */
    private static final ThreadLocal<String> FORWARDED = new ThreadLocal<>();

    private final @Nullable String ownLane;

    GatewayMvcMarks(@Nullable String ownLane) {
        this.ownLane = ownLane;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
        String lane = Lane.current() == null ? ownLane : Lane.current();
        RequestData data = request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        if (lane != null && attributes != null && attributes.containsKey(MvcUtils.GATEWAY_REQUEST_URL_ATTR)) {
            attributes.put(ATTRIBUTE, lane);
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        FORWARDED.remove();
    }

    @Override
    public HttpHeaders apply(HttpHeaders headers, ServerRequest request) {
        if (!(request.attributes().get(ATTRIBUTE) instanceof String lane)) {
            return headers;
        }
        FORWARDED.set(lane);
        HttpHeaders copy = new HttpHeaders();
        copy.addAll(headers);
        Baggage.mark(copy, lane);
        return copy;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ClientRequestObservationContext;
    }

    /** A tracer has just replaced the header by its own baggage. An interceptor would make the gateway buffer every body. */
    @Override
    public void onScopeOpened(ClientRequestObservationContext context) {
        String lane = FORWARDED.get();
        FORWARDED.remove();
        ClientHttpRequest request = context.getCarrier();
        if (lane != null && request != null) {
            Baggage.mark(request.getHeaders(), lane);
        }
    }
}
