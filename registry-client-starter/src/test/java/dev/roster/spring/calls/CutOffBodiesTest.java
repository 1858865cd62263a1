package dev.roster.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.spring.testing.Applications;
import feign.Logger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.openfeign.FeignLoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

@SuppressWarnings({"deprecation", "removal"}) // RestTemplate
class CutOffBodiesTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final CallCountRequest SUCCESS = new CallCountRequest("stock", "2", 0, List.of(1));
    private static final CallCountRequest ERROR = new CallCountRequest("stock", "2", 1, List.of(1));

    @RegisterExtension
    final Applications applications = new Applications().with("roster.discovery.register", "false");

    private HttpServer server;
    private ConfigurableApplicationContext context;
    private Reports reports;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", CutOffBodiesTest::respond);
        server.start();
        applications.roster().register("stock", "a", "127.0.0.1", server.getAddress().getPort());
        context = applications.run(WebApplicationType.NONE, Application.class);
        reports = context.getBean(Reports.class);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", "4");
            exchange.sendResponseHeaders(200, -1);
        } else if (path.equals("/missing") || path.equals("/empty")) {
            exchange.sendResponseHeaders(path.equals("/empty") ? 204 : 404, -1);
        } else {
            exchange.sendResponseHeaders(200, path.endsWith("chunks") ? 0 : path.equals("/cut") ? 100 : 4);
            exchange.getResponseBody().write("text".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
        }
        if (path.startsWith("/cut")) {
            throw new IOException("makes the server close the connection");
        }
        if (!path.equals("/endless-chunks")) {
            exchange.close();
        }
    }

    @Test
    void everyClientCountsACutOffBodyAsOneError() {
        Map<String, UnaryOperator<String>> clients = Map.of(
                "RestClient", path -> rest().get().uri(path).retrieve().body(String.class),
                "RestTemplate",
                path -> context.getBean(RestTemplate.class).getForObject("http://stock/" + path, String.class),
                "WebClient", path -> web().get().uri(path).retrieve().bodyToMono(String.class).block(SOON),
                "Feign", context.getBean(Stock.class)::get);

        clients.forEach((name, client) -> {
            for (String path : List.of("whole", "chunks", "empty")) {
                assertThat(client.apply(path)).isEqualTo(path.equals("empty") ? null : "text");
                assertThat(reports.next()).as(name + " " + path).containsExactly(SUCCESS);
            }
            assertThat(catchThrowable(() -> client.apply("missing"))).hasMessageContaining("404");
            assertThat(reports.next()).as(name).containsExactly(new CallCountRequest("stock", "2", 0, List.of(1), 1));
            for (String path : List.of("cut", "cut-chunks")) {
                Throwable thrown = catchThrowable(() -> client.apply(path));
                assertThat(reports.next()).as("%s %s: %s", name, path, thrown).containsExactly(ERROR);
            }
        });
    }

    @Test
    void aBodyThatTheCallerIgnoresOrCannotDecodeIsNoError() {
        List<Runnable> calls = List.of(() -> rest().get().uri("whole").retrieve().toBodilessEntity(),
                () -> rest().head().uri("whole").retrieve().body(String.class),
                () -> assertThat(catchThrowable(() -> rest().get().uri("whole").retrieve().body(Map.class)))
                        .isNotNull(),
                () -> web().get().uri("whole").retrieve().toBodilessEntity().block(SOON),
                () -> web().get().uri("endless-chunks").retrieve().bodyToFlux(byte[].class).next().block(SOON),
                () -> web().get().uri("whole").exchangeToMono(one -> one.bodyToMono(String.class)).block(SOON),
                context.getBean(Stock.class)::ignore);

        for (Runnable call : calls) {
            call.run();
            assertThat(reports.next()).as("call %d", calls.indexOf(call)).containsExactly(SUCCESS);
        }
    }

    @Test
    void aCallThatIsCancelledBeforeItsResponseIsAnError() {
        CompletableFuture<Long> timeout = new CompletableFuture<>();
        server.createContext("/hang", exchange -> timeout.complete(reports.nanos.addAndGet(3_000_000_000L)));

        web().get().uri("hang").retrieve().toBodilessEntity().timeout(Mono.fromFuture(timeout), Mono.empty())
                .block(SOON);

        assertThat(reports.next()).extracting(CallCountRequest::errors).containsExactly(1);
    }

    private RestClient rest() {
        return context.getBean(RestClient.Builder.class).baseUrl("http://stock/").build();
    }

    private WebClient web() {
        return context.getBean(WebClient.Builder.class).baseUrl("http://stock/").build();
    }

    /** Replaces the recorder by one that reports on demand. */
    static final class Reports implements BeanPostProcessor {
        private final AtomicLong nanos = new AtomicLong();
        private final List<CallCountRequest> sent = new ArrayList<>();
        private final CallRecorder recorder = new CallRecorder(instance -> new CallTarget("stock", "a", "2"),
                new CallReporter(service -> true, report -> sent.addAll(report.calls())),
                new OutlierDetector(new RosterCallsProperties(), service -> Set.of("a"), nanos::get), nanos::get);

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof CallRecorder ? recorder : bean;
        }

        List<CallCountRequest> next() {
            sent.clear();
            recorder.tick();
            return sent;
        }
    }

    @FeignClient("stock")
    interface Stock {
        @GetMapping("/{path}")
        String get(@PathVariable("path") String path);

        @GetMapping("/whole")
        void ignore();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableFeignClients(clients = Stock.class)
    static class Application {
        @Bean
        static Reports reports() {
            return new Reports();
        }

        @Bean
        FeignLoggerFactory feignLoggers() {
            return type -> new Logger.NoOpLogger();
        }

        @Bean
        @LoadBalanced
        RestTemplate restTemplate() {
            return new RestTemplate();
        }

        @Bean
        @LoadBalanced
        RestClient.Builder restClients() {
            return RestClient.builder();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClients() {
            return WebClient.builder();
        }
    }
}
