package dev.roster.spring.calls;

import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Tells the recorder when Reactor cancels a call of a {@code WebClient}, as {@code timeout()} does. Spring Cloud reports no
 * end of such a call. The request carries a slot, into which the recorder puts what to do for the current attempt.
 */
final class CancelledCalls implements BeanPostProcessor {
    private static final ExchangeFilterFunction FILTER = (request, next) -> Mono.defer(() -> {
        AtomicReference<Runnable> onCancel = new AtomicReference<>(() -> {});
        return next.exchange(ClientRequest.from(request).attribute(CallRecorder.ON_CANCEL, onCancel).build())
                .doOnCancel(() -> onCancel.get().run());
    });

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof WebClient.Builder builder) {
            builder.filters(filters -> {
                if (!filters.contains(FILTER) && filters.stream().anyMatch(CancelledCalls::balances)) {
                    filters.add(0, FILTER);
                }
            });
        }
        return bean;
    }

    private static boolean balances(ExchangeFilterFunction filter) {
        return filter instanceof LoadBalancedExchangeFilterFunction
                || filter instanceof DeferringLoadBalancerExchangeFilterFunction;
    }
}
