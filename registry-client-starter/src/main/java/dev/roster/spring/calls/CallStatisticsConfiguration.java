package dev.roster.spring.calls;

import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.RosterClient;
import dev.roster.routing.CanaryShare;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.PrivateExecutor;
import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.ServiceView;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * The call reports and outlier ejection that HTTP and gRPC callers share. The beans and their thread are created by the
 * first load-balanced call or gRPC channel. For the starter's own use.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RosterCallsProperties.class)
@Lazy
public final class CallStatisticsConfiguration {

    @Bean
    PrivateExecutor<ScheduledExecutorService> rosterCallsExecutor(Environment environment) {
        return new PrivateExecutor<>(
                Executors.newSingleThreadScheduledExecutor(ApplicationThreads.named("roster-calls", environment)));
    }

    @Bean
    OutlierDetector rosterOutlierDetector(RosterCallsProperties properties, ServiceView view) {
        return new OutlierDetector(properties, view::callableIds, System::nanoTime);
    }

    @Bean
    CallRecorder rosterCallRecorder(RosterCallsProperties properties, RosterDiscoveryProperties discovery,
            Environment environment, RosterClient client, ServiceView view, OutlierDetector outliers,
            @Qualifier("rosterCallsExecutor") PrivateExecutor<ScheduledExecutorService> thread) {
        String self = Objects.requireNonNullElse(discovery.serviceName(), ApplicationName.of(environment));
        ApiOperations api = client.retryingFor(Duration.ZERO).api();
        CallReporter reporter = new CallReporter(
                service -> view.known(service).map(CanaryShare::of).filter(share -> share.percent() < 100).isPresent(),
                report -> {
                    if (properties.report() && !ReadOnlyMode.isOn(environment)) {
                        api.tell(ApiCall.post("/namespaces/{namespace}/services/{service}/call-reports",
                                client.namespace(), self).body(report));
                    }
                });
        CallRecorder recorder = new CallRecorder(chosen -> view.resolve(chosen).map(CallTarget::of).orElse(null),
                reporter, outliers, System::nanoTime);
        Future<?> unused = thread.executor().scheduleWithFixedDelay(recorder::tick, 1, 1, TimeUnit.SECONDS);
        return recorder;
    }

    @Bean
    @ConditionalOnClass(name = "io.grpc.ClientStreamTracer")
    GrpcCalls rosterGrpcCalls(CallRecorder recorder) {
        return new GrpcCalls(recorder);
    }
}
