package dev.roster.server.boot;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.cluster.ClientGate;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ExpiryNotice;
import dev.roster.server.cluster.Peers;
import dev.roster.server.job.Job;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.Discovery;
import dev.roster.server.registry.EmptyServices;
import dev.roster.server.registry.ExpiredCheckReports;
import dev.roster.server.registry.HeldInstances;
import dev.roster.server.registry.HeldLeases;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.InstanceStates;
import dev.roster.server.registry.KnownServices;
import dev.roster.server.registry.LoadBalancing;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.RegistryCounts;
import dev.roster.server.registry.RegistryReconciler;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.registry.SelfReports;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.check.CheckEvaluator;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.rollout.routing.RoutingReports;
import dev.roster.server.rollout.routing.RuleSplits;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import dev.roster.server.subscriber.ClusterSubscribers;
import dev.roster.server.subscriber.CrashDetector;
import dev.roster.server.subscriber.Dependencies;
import dev.roster.server.subscriber.SubscriberCounts;
import dev.roster.server.subscriber.Subscribers;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The registry: services, instances, their health and their subscribers. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceDefinitions.class, InstanceStates.class, SubscriberCounts.class, HealthSurvey.class, Dependencies.class,
        MissingServices.class,
        OperatorActions.class, HostMaintenances.class, Discovery.class, LoadBalancing.class, RuleSplits.class,
        RoutingReports.class, ExpiryNotice.class,
        RegistryCounts.class})
class RegistryConfiguration {

    @Bean
    RegistryRules registryRules(RosterProperties properties, MemberCapacity capacity) {
        return new RegistryRules(capacity.instances(), properties.check().allowUnverifiedTls());
    }

    @Bean
    ServiceCatalog serviceCatalog(Store store, InstantSource clock, SecureRandom random,
            RegistryRules rules, CheckHeaders headers) {
        return new ServiceCatalog(store, clock, random, rules, headers);
    }

    @Bean
    UnhealthyInstances unhealthyInstances(Store store, InstantSource clock, SecureRandom random,
            RegistryRules rules) {
        return new UnhealthyInstances(store, clock, random, rules);
    }

    @Bean
    SelfReports selfReports(Store store, InstantSource clock) {
        return new SelfReports(store, clock);
    }

    @Bean
    KnownServices knownServices(Store store, MeterRegistry meters, RegistryRules rules) {
        return new KnownServices(store, meters, rules.maxKnownServices());
    }

    @Bean
    Job knownServiceJob(KnownServices services) {
        return Job.every("known-services", Duration.ofMinutes(1), services::backfill).leaderOnly()
                .whenSkipped(services::reset);
    }

    @Bean
    InstanceHealth instanceHealth(Store store, InstantSource clock, SecureRandom random) {
        return new InstanceHealth(store, clock, random);
    }

    @Bean
    Subscribers subscribers(RosterProperties properties, InstantSource clock, SecureRandom random,
            MeterRegistry meters, MemberCapacity capacity) {
        return new Subscribers(properties.cluster().member(), capacity.subscriptions(), clock, random, meters);
    }

    @Bean
    ClusterSubscribers audience(Subscribers subscribers, Peers peers, Store store, Reauthorization reauthorization,
            ClientGate gate) {
        return new ClusterSubscribers(subscribers, peers, store, reauthorization, System::nanoTime, Thread::sleep,
                gate::catchesUpFirst);
    }

    @Bean
    LostConnections lostConnections(InstantSource clock) {
        return new LostConnections(clock);
    }

    @Bean
    CrashDetector crashDetector(RosterProperties properties, LostConnections lost, Peers peers, ClusterView cluster,
            Store store,
            InstantSource clock, MeterRegistry meters) {
        return new CrashDetector(properties.registry().crashDetection(), new SuspectedInstances(store, clock), lost,
                peers,
                cluster, store, System::nanoTime, meters);
    }

    @Bean
    Job registryReconcilerJob(Store store, InstantSource clock, HeldLeases held, CatchUp catchUp) {
        RegistryReconciler reconciler = new RegistryReconciler(store, clock, held);
        return Job.every("registry-reconciler", RegistryReconciler.INTERVAL, reconciler::reconcile).leaderOnly()
                .onlyIf(catchUp::isReached).whenSkipped(reconciler::reset);
    }

    @Bean
    HeldInstances heldInstances(Store store) {
        return new HeldInstances(store, System::nanoTime);
    }

    @Bean
    Job heldInstancesJob(HeldInstances held) {
        return Job.every("held-instances", HeldInstances.INTERVAL, held::renew).onlyIf(held::holdsAny)
                .shutdown(Job.Shutdown.INTERRUPT);
    }

    @Bean
    Job crashDetectionJob(CrashDetector detector) {
        return Job.every("crash-detection", CrashDetector.INTERVAL, detector::tick)
                .onlyIf(detector::hasWork).shutdown(Job.Shutdown.INTERRUPT);
    }

    /** Its job closes it. */
    @Bean(destroyMethod = "")
    InstanceHistory instanceHistory(Store store, InstantSource clock) {
        return new InstanceHistory(store, clock);
    }

    @Bean
    Job instanceHistoryJob(InstanceHistory history) {
        return Job.every("instance-history", Duration.ofMillis(500), history::follow).startingAtOnce()
                .atStop(history::close);
    }

    @Bean
    CheckEvaluator checkKeeper(Store store, InstanceHealth health, CheckHeaders headers, RosterProperties properties,
            InstantSource clock,
            SecureRandom random, @Qualifier("watchExecutor") Executor executor, MeterRegistry meters) {
        return new CheckEvaluator(store, health, headers, properties.cluster().member(), clock, System::nanoTime,
                random,
                executor,
                meters, properties.check().policy());
    }

    @Bean
    Job checkJob(CheckEvaluator keeper, CatchUp catchUp, RosterProperties properties) {
        // Read replicas take no share: checks would be reassigned whenever one comes or goes.
        return Job.every("health-checks", Duration.ofSeconds(1), keeper::tick)
                .onlyIf(() -> catchUp.isReached() && !properties.cluster().replica())
                .atStop(keeper::leave);
    }

    @Bean
    ExpiredCheckReports lapsedReports(Store store, InstanceHealth health, ClusterView cluster, CheckEvaluator keeper) {
        return new ExpiredCheckReports(store, health, () -> cluster.state().isLedByMember(),
                keeper::countExpired);
    }

    @Bean
    Job lapseJob(ExpiredCheckReports reports) {
        return Job.every("expired-check-reports", Duration.ofMillis(100), reports::tick).onlyIf(reports::hasReports);
    }

    @Bean
    Job expiryJob(ExpiryNotice notice) {
        return Job.every("self-preservation-notice", Duration.ofSeconds(2), notice::refresh);
    }

    @Bean
    EmptyServices emptyServices(Store store, RosterProperties properties, MeterRegistry meters) {
        return new EmptyServices(store, properties.registry().keepEmptyServices(), System::nanoTime, meters);
    }

    @Bean
    Job emptyServiceJob(EmptyServices services) {
        return Job.every("empty-services", Duration.ofSeconds(10), services::sweep);
    }

    @Bean
    Job healthSurveyJob(HealthSurvey survey) {
        return Job.every("service-health", Duration.ofMinutes(1), survey::prepare);
    }

    /** Counts at the usual scrape interval. */
    @Bean
    Job censusJob(RegistryCounts census) {
        return Job.every("registry-counts", Duration.ofSeconds(15), census::count);
    }
}
