package dev.roster.spring.lane;

import java.lang.reflect.Modifier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.core.NativeDetector;

/**
 * Keeps the mark inside Spring Cloud's circuit breakers, which run calls on pools of their own. It wraps the call instead of
 * those pools, because a bulkhead adds another, and an application may replace them.
 */
final class LaneCircuitBreakers implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof CircuitBreakerFactory) || Modifier.isFinal(bean.getClass().getModifiers())
                || NativeDetector.inNativeImage()) {
            return bean;
        }
        // A subclass, since applications inject the factory by its own class.
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof CircuitBreaker breaker && call.getMethod().getReturnType() == CircuitBreaker.class
                    ? new Marking(breaker)
                    : result;
        });
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    private record Marking(CircuitBreaker breaker) implements CircuitBreaker {

        @Override
        public <T> T run(Supplier<T> call, Function<@Nullable Throwable, T> fallback) {
            String lane = Lane.current();
            return breaker.run(lane == null ? call : () -> inLane(lane, call), fallback);
        }

        private static <T> T inLane(String lane, Supplier<T> call) {
            String before = Lane.current();
            Lane.CURRENT.set(lane);
            try {
                return call.get();
            } finally {
                if (before == null) {
                    Lane.CURRENT.remove();
                } else {
                    Lane.CURRENT.set(before);
                }
            }
        }
    }
}
