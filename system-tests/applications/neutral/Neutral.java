package neutral;

import jakarta.servlet.ServletContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.function.context.FunctionCatalog;
import org.springframework.cloud.function.context.catalog.SimpleFunctionRegistry.FunctionInvocationWrapper;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter;
import org.springframework.cloud.stream.binder.test.TestChannelBinderConfiguration;
import org.springframework.cloud.stream.binding.BindingService;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;

/**
 * Writes what its libraries have set up to the file {@code setup}, one fact a line, and exits. Each library has a
 * profile. It knows nothing of Roster.
 */
@SpringBootApplication
@EnableScheduling
public class Neutral {
    private final CompletableFuture<String> scheduled = new CompletableFuture<>();

    interface Facts {
        Stream<String> list() throws Exception;
    }

    public static void main(String[] arguments) throws Exception {
        var context = SpringApplication.run(Neutral.class, arguments);
        try {
            List<String> lines = new ArrayList<>();
            Stream.of(context.getBeanDefinitionNames()).sorted(Comparator.comparing(Neutral::stable))
                    .forEach(name -> lines.add("bean " + name + " " + nameOf(context.getType(name))));
            for (String name : new TreeSet<>(List.of(context.getBeanNamesForType(Facts.class)))) {
                context.getBean(name, Facts.class).list().forEach(lines::add);
            }
            Files.write(Path.of("setup"), lines.stream().map(Neutral::stable).toList());
        } finally {
            context.close();
        }
        System.exit(0);
    }

    /** Leaves out hash codes and the names of generated classes, which differ from run to run. */
    static String stable(String text) {
        return text.replaceAll("\\$\\$Lambda[^\\s#]*|\\S*\\$Proxy\\d+|@\\p{XDigit}+|\\d{5,}", "");
    }

    static String nameOf(Class<?> type) {
        return type == null ? "?" : ClassUtils.getUserClass(type).getName();
    }

    static Stream<String> classes(String kind, Stream<?> objects) {
        return objects.map(one -> kind + " " + nameOf(one.getClass()));
    }

    static String thread() {
        return Thread.currentThread().getName().replaceAll("-\\d+", "");
    }

    @Bean
    SchedulingConfigurer task() {
        return tasks -> tasks.addOneTimeTask(() -> scheduled.complete(thread()), Duration.ZERO);
    }

    @Bean
    Facts scheduling() {
        return () -> Stream.of("scheduled task on " + scheduled.get());
    }
}

@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
class ServletSetup {
    @Bean
    Neutral.Facts servletFilters(ServletContext servlets) {
        return () -> servlets.getFilterRegistrations().values().stream()
                .map(filter -> "filter " + filter.getName() + " " + filter.getUrlPatternMappings()).sorted();
    }
}

@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
class ReactiveSetup {
    @Bean
    Neutral.Facts webFilters(ApplicationContext context) {
        return () -> Neutral.classes("filter", context.getBeanProvider(WebFilter.class).orderedStream());
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("stream")
@Import(TestChannelBinderConfiguration.class)
class StreamSetup {
    @Bean
    @ConditionalOnProperty("consume")
    Consumer<String> payments() {
        return text -> {};
    }

    @Bean
    Neutral.Facts bindings(BindingService bindings) {
        return () -> Stream.of("inputs " + List.of(bindings.getConsumerBindingNames()),
                "outputs " + List.of(bindings.getProducerBindingNames()));
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("function-web")
class FunctionSetup {
    @Bean
    Function<String, String> greet() {
        return name -> "Hello " + name;
    }

    @Bean
    Neutral.Facts functions(FunctionCatalog catalog) {
        return () -> {
            FunctionInvocationWrapper only = catalog.lookup("");
            return Stream.of("functions " + new TreeSet<>(catalog.getNames(null)),
                    "default function " + (only == null ? null : only.getFunctionDefinition()));
        };
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("integration & !stream")
class IntegrationSetup {
    private final CompletableFuture<String> polled = new CompletableFuture<>();

    @Bean
    IntegrationFlow clock() {
        return IntegrationFlow.fromSupplier(Instant::now, source -> source.poller(Pollers.fixedDelay(1000)))
                .channel("ticks").handle(message -> polled.complete(Neutral.thread())).get();
    }

    @Bean
    Neutral.Facts endpoints(ApplicationContext context) {
        return () -> Stream.concat(Stream.of("message handled on " + polled.get()),
                context.getBeanProvider(AbstractEndpoint.class).stream()
                        .map(one -> "endpoint " + one.getComponentName() + " " + one.isRunning()).sorted());
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("gateway")
class GatewaySetup {
    @Bean
    Neutral.Facts routes(RouteLocator routes, List<GlobalFilter> filters) {
        return () -> Stream.concat(Neutral.classes("global filter", filters.stream()), routes.getRoutes().toStream()
                .flatMap(route -> Stream.of("route " + route.getId() + " " + route.getUri(),
                        "route with " + route.getPredicate() + " " + route.getFilters())));
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("gateway-mvc")
class GatewayMvcSetup {
    @Bean
    Neutral.Facts routes(RouterFunctionMapping mapping, ApplicationContext context) {
        return () -> Stream.concat(
                String.valueOf(mapping.getRouterFunction()).lines()
                        .map(line -> "route " + line.strip()),
                Neutral.classes("header filter", context.getBeanProvider(
                        HttpHeadersFilter.class).orderedStream()));
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("security & servlet")
class ServletSecuritySetup {
    @Bean
    Neutral.Facts chains(List<SecurityFilterChain> chains) {
        return () -> Neutral.classes("security", chains.stream().flatMap(chain -> chain.getFilters().stream()));
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("security & reactive")
class ReactiveSecuritySetup {
    @Bean
    Neutral.Facts chains(ApplicationContext context) {
        return () -> Neutral.classes("security", context.getBeanProvider(SecurityWebFilterChain.class).orderedStream()
                .flatMap(chain -> chain.getWebFilters().toStream()));
    }
}

@Configuration(proxyBeanMethods = false)
@Profile("batch")
class BatchSetup {
    private final List<String> steps = new ArrayList<>();

    @Bean
    Job report(JobRepository jobs, PlatformTransactionManager transactions) {
        return new JobBuilder("report", jobs).start(new StepBuilder("sum", jobs).tasklet((step, chunk) -> {
            steps.add("step sum on " + Neutral.thread());
            return RepeatStatus.FINISHED;
        }, transactions).build()).build();
    }

    @Bean
    Neutral.Facts steps() {
        return steps::stream;
    }
}
