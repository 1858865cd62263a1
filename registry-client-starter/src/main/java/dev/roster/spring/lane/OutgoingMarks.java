package dev.roster.spring.lane;

import feign.Request;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.web.reactive.function.client.ClientRequest;

/** Puts the mark into the baggage of load-balanced calls. Each kind of client has its own place for that. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("roster.lanes.enabled")
final class OutgoingMarks {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HttpRequest.class)
    static class Blocking {
        @Bean
        LoadBalancerRequestTransformer rosterLaneRequestTransformer() {
            return (request, instance) -> {
                if (instance instanceof MarkedInstance marked) {
                    Baggage.mark(request.getHeaders(), marked.lane());
                }
                return request;
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ClientRequest.class)
    static class Reactive {
        @Bean
        LoadBalancerClientRequestTransformer rosterLaneClientRequestTransformer() {
            return (request, instance) -> instance instanceof MarkedInstance marked
                    ? ClientRequest.from(request).headers(headers -> Baggage.mark(headers, marked.lane())).build()
                    : request;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LoadBalancerFeignRequestTransformer.class)
    static class Feign {
        @Bean
        LoadBalancerFeignRequestTransformer rosterLaneFeignRequestTransformer() {
            return (request, instance) -> {
                if (!(instance instanceof MarkedInstance marked)) {
                    return request;
                }
                Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                headers.putAll(request.headers());
                headers.put(Baggage.HEADER,
                        List.of(Baggage.withLane(headers.getOrDefault(Baggage.HEADER, List.of()), marked.lane())));
                return Request.create(request.httpMethod(), request.url(), headers, request.body(), request.charset(),
                        request.requestTemplate());
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HttpHeadersFilter.class, ClientRequest.class})
    static class Gateway {
        /** Runs last, since the gateway's tracing filter replaces the header. */
        @Bean
        HttpHeadersFilter rosterLaneHeadersFilter() {
            return (headers, exchange) -> {
                Response<ServiceInstance> chosen = exchange
                        .getAttribute(ServerWebExchangeUtils.GATEWAY_LOADBALANCER_RESPONSE_ATTR);
                if (chosen == null || !(chosen.getServer() instanceof MarkedInstance marked)) {
                    return headers;
                }
                HttpHeaders copy = new HttpHeaders();
                copy.addAll(headers);
                Baggage.mark(copy, marked.lane());
                return copy;
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = RosterLaneAutoConfiguration.GATEWAY_MVC)
    static class GatewayMvc {

        @Bean
        GatewayMvcMarks rosterLaneGatewayMvcMarks(Environment environment) {
            return new GatewayMvcMarks(RosterLaneProperties.of(environment).name());
        }
    }
}
