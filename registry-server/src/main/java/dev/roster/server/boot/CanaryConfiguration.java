package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.job.Job;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.rollout.analysis.MetricQueries;
import dev.roster.server.rollout.analysis.PrometheusClient;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.canary.CallStatistics;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.rollout.canary.CanaryDriver;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.canary.InstanceReturns;
import dev.roster.server.rollout.canary.MissingServiceExchange;
import dev.roster.server.rollout.canary.StepJudge;
import dev.roster.server.rollout.canary.StepSamples;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.rollout.watch.AutomaticUndo;
import dev.roster.server.rollout.watch.PublicationWatch;
import dev.roster.server.security.AuditLog;
import dev.roster.server.settings.PrometheusProperties;
import dev.roster.server.store.Store;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Statistics of calls and served requests, and the rollouts and publications that are judged by them. */
@Configuration(proxyBeanMethods = false)
@Import({Canaries.class, CanaryDriver.class, StepJudge.class, InstanceReturns.class, Stalls.class, GrayAnalysis.class,
        Causes.class})
@EnableConfigurationProperties(PrometheusProperties.class)
class CanaryConfiguration {

    @Bean
    MetricQueries.Source prometheus(PrometheusProperties properties, SslBundles bundles) {
        String url = properties.url();
        if (url == null) {
            return MetricQueries.NO_SOURCE;
        }
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        String bundle = properties.sslBundle();
        if (bundle != null) {
            client.sslContext(bundles.getBundle(bundle).createSslContext());
        }
        return new PrometheusClient(client.build(), URI.create(url), properties::headers);
    }

    @Bean
    MetricQueries metricQueries(MetricQueries.Source source, PrometheusProperties properties, InstantSource clock) {
        return new MetricQueries(source, properties.scrapeInterval(), clock,
                query -> Thread.ofVirtual().name("prometheus-query").start(query));
    }

    @Bean
    StepSamples stepSamples(Store store, Peers peers, ClusterView cluster, InstantSource clock) {
        return new StepSamples(store, peers, reachable(cluster), clock);
    }

    @Bean
    MissingServiceExchange missingServiceExchange(MissingServices missing, Peers peers, ClusterView cluster) {
        return new MissingServiceExchange(missing, peers, reachable(cluster));
    }

    @Bean
    Job missingServicesJob(MissingServiceExchange exchange) {
        return Job.every("missing-services", Duration.ofSeconds(2), exchange::round);
    }

    @Bean
    CallStatistics callStatistics(Store store, RequestHistory history, StepSamples samples,
            MissingServiceExchange missing, Peers peers,
            ClusterView cluster,
            InstantSource clock) {
        return new CallStatistics(store, history, samples, missing, peers, reachable(cluster), clock);
    }

    @Bean
    Job callStatisticsJob(CallStatistics statistics) {
        return Job.every("call-statistics", Duration.ofSeconds(10), statistics::expire);
    }

    @Bean
    Job canaryJob(CanaryDriver driver) {
        return Job.every("canaries", Duration.ofSeconds(1), driver::round).leaderOnly();
    }

    @Bean
    ServedRequests servedRequests(Store store, RequestHistory history, Peers peers, ClusterView cluster,
            InstantSource clock) {
        return new ServedRequests(store, history, CanaryState::runs, peers, reachable(cluster), clock);
    }

    @Bean
    RequestHistory requestHistory(Peers peers, ClusterView cluster, InstantSource clock) {
        return new RequestHistory(peers, reachable(cluster), Runtime.getRuntime().maxMemory(), clock);
    }

    @Bean
    Job requestBatchesJob(RequestHistory history) {
        return Job.every("request-batches", Duration.ofSeconds(1), history::send);
    }

    @Bean
    Job requestHistoryJob(RequestHistory history) {
        return Job.every("request-history", Duration.ofSeconds(5), history::maintain);
    }

    @Bean
    Job servedRequestsJob(ServedRequests requests) {
        return Job.every("served-requests", Duration.ofSeconds(10), requests::expire);
    }

    @Bean
    Job instanceReturnsJob(InstanceReturns returns) {
        return Job.every("instance-returns", Duration.ofSeconds(1), returns::round);
    }

    @Bean
    AutomaticUndo automaticUndo(Undos undos, AuditLog audit) {
        return new AutomaticUndo(undos::revertAutomatically, audit);
    }

    @Bean
    Job publicationWatchJob(Store store, ServedRequests requests, Causes causes, AutomaticUndo undo,
            InstantSource clock) {
        PublicationWatch watch = new PublicationWatch(store, requests, causes, undo,
                JobExecutor.threadsOf("publication-watch"), clock);
        return Job.every("publication-watch", Duration.ofSeconds(1), watch::round).leaderOnly();
    }

    private static Predicate<String> reachable(ClusterView cluster) {
        return id -> cluster.state().members().stream()
                .anyMatch(member -> member.id().equals(id) && member.reachable());
    }
}
