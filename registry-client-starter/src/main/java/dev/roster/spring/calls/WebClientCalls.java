package dev.roster.spring.calls;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.web.reactive.function.BodyExtractors;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** Watches the calls of a {@code WebClient} for cancellation, as by {@code timeout()}, and for the end of their bodies. */
final class WebClientCalls implements BeanPostProcessor {
    private static final ExchangeFilterFunction FILTER = (request, next) -> Mono.defer(() -> {
        CallWatch watch = new CallWatch();
        AtomicBoolean responded = new AtomicBoolean();
        return next.exchange(ClientRequest.from(request).attribute(CallWatch.ATTRIBUTE, watch).build())
                .map(response -> {
                    responded.set(true);
                    return watch.awaitsBody() ? watched(response, watch) : response;
                }).doOnError(ofAnotherFilter -> watch.end(false)).doOnCancel(() -> {
                    if (!responded.get()) {
                        watch.cancel();
                    }
                });
    });

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof WebClient.Builder builder) {
            builder.filters(filters -> {
                if (!filters.contains(FILTER) && filters.stream().anyMatch(WebClientCalls::balances)) {
                    filters.add(0, FILTER);
                }
            });
        }
        return bean;
    }

    private static ClientResponse watched(ClientResponse response, CallWatch watch) {
        try {
            // The body that mutate() passes needs the default codecs. An illegal state means that it was read twice.
            return response.mutate().body(decoded -> response.body(BodyExtractors.toDataBuffers())
                    .doOnError(error -> watch.end(!(error instanceof IllegalStateException)))
                    .doOnComplete(() -> watch.end(false)).doOnCancel(() -> watch.end(false))).build();
        } catch (InvalidMediaTypeException e) {
            watch.end(false);
            return response;
        }
    }

    private static boolean balances(ExchangeFilterFunction filter) {
        return filter instanceof LoadBalancedExchangeFilterFunction
                || filter instanceof DeferringLoadBalancerExchangeFilterFunction;
    }
}
