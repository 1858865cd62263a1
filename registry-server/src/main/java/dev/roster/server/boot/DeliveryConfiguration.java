package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.check.Forecasts;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.delivery.SharedReports;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.config.gray.RegisteredIds;
import dev.roster.server.config.start.InstanceStarts;
import dev.roster.server.job.Job;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.rollout.analysis.RegisteredHealth;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Role;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Delivery reports of applications, and the gray releases that depend on them. */
@Configuration(proxyBeanMethods = false)
@Import({RegisteredHealth.class, ItemAdoptions.class, ItemClients.class, GrayReleases.class,
        GrayWarnings.class,
        Forecasts.class, MissingProperties.class, InstanceStarts.class})
class DeliveryConfiguration {
    private static final Duration ROUND = Duration.ofSeconds(1);

    @Bean
    DeliveryReports deliveryReports(Store store, RegisteredHealth health, RosterProperties properties,
            InstantSource clock,
            MeterRegistry meters, MemberCapacity capacity) {
        return new DeliveryReports(store, properties.cluster().member(), health,
                capacity.reports(), clock, meters);
    }

    @Bean
    SharedReports sharedReports(Store store, DeliveryReports reports, RosterProperties properties, SecureRandom random,
            ClusterView cluster, MeterRegistry meters) {
        return new SharedReports(store, reports, properties.cluster().member(), random,
                () -> cluster.state().members().size() <= 1, meters);
    }

    @Bean
    RegisteredIds registeredIds(Store store) {
        return (caller, namespace, ids) -> new RegistryView(store.view())
                .registeredIds(namespace, ids, service -> caller.may(Role.READER, service.place()));
    }

    @Bean
    Job reportJob(SharedReports reports) {
        return Job.every("delivery-reports", ROUND, reports::tick);
    }

    @Bean
    Job rejectionJob(DeliveryReports reports) {
        return Job.every("rejected-versions", ROUND, reports::markRejected);
    }

    @Bean
    Job startsJob(InstanceStarts starts) {
        return Job.every("instance-starts", Duration.ofSeconds(15), starts::sweep).leaderOnly();
    }

    @Bean
    GrayDriver grayDriver(GrayReleases releases, DeliveryReports reports, GrayJudge judge, InstantSource clock,
            AuditLog audit, MeterRegistry meters) {
        return new GrayDriver(releases, reports, judge, clock, audit, JobExecutor.threadsOf("gray-releases"), meters);
    }

    @Bean
    Job grayJob(GrayDriver driver) {
        return Job.every("gray-releases", ROUND, driver::round).leaderOnly().whenSkipped(driver::reset);
    }
}
