package dev.roster.spring.calls;

import java.io.IOException;
import java.io.InputStream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Watches the response bodies of {@code RestClient} and {@code RestTemplate}, through the factory of all their load-balanced
 * requests. An application's subclass of it is left alone, since it may be injected by its type.
 */
final class BlockingCalls implements BeanPostProcessor {
    private final ObjectProvider<LoadBalancerClient> loadBalancer;

    BlockingCalls(ObjectProvider<LoadBalancerClient> loadBalancer) {
        this.loadBalancer = loadBalancer;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        LoadBalancerClient client = bean.getClass() == LoadBalancerRequestFactory.class
                ? loadBalancer.getIfUnique()
                : null;
        if (client == null) {
            return bean;
        }
        return new LoadBalancerRequestFactory(client) {
            @Override
            public LoadBalancerRequest<ClientHttpResponse> createRequest(HttpRequest request, byte[] body,
                    ClientHttpRequestExecution execution) {
                return ((LoadBalancerRequestFactory) bean).createRequest(request, body,
                        (sent, bytes) -> watched(sent, execution.execute(sent, bytes)));
            }
        };
    }

    private static ClientHttpResponse watched(HttpRequest request, ClientHttpResponse response) throws IOException {
        int status = response.getStatusCode().value();
        if (!CallWatch.dependsOnBody(status)) {
            return response;
        }
        CallWatch watch = CallWatch.offer();
        return new WatchedResponse(response, watch,
                new WatchedBody(watch, request.getMethod().name(), status, length(response)));
    }

    /** Other clients check the length themselves, and they or an interceptor may have decoded the body. */
    private static long length(ClientHttpResponse response) {
        try {
            return response.getClass().getName().equals("org.springframework.http.client.SimpleClientHttpResponse")
                    ? response.getHeaders().getContentLength()
                    : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private record WatchedResponse(ClientHttpResponse response, CallWatch watch,
            WatchedBody body) implements ClientHttpResponse {

        @Override
        public HttpStatusCode getStatusCode() throws IOException {
            return response.getStatusCode();
        }

        @Override
        public String getStatusText() throws IOException {
            return response.getStatusText();
        }

        @Override
        public HttpHeaders getHeaders() {
            return response.getHeaders();
        }

        @Override
        public InputStream getBody() throws IOException {
            try {
                return body.wrap(response.getBody());
            } catch (IOException | RuntimeException e) {
                watch.end(true);
                throw e;
            }
        }

        @Override
        public void close() {
            watch.end(false);
            response.close();
        }
    }
}
