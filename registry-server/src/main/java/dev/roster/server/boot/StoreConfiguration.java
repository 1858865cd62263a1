package dev.roster.server.boot;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.capacity.DiskReserve;
import dev.roster.server.capacity.Reserve;
import dev.roster.server.capacity.ReservingStore;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.cli.ForceNewClusterCommand;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.LeaseExpiry;
import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Peers;
import dev.roster.server.cluster.bootstrap.ClusterMembers;
import dev.roster.server.cluster.bootstrap.UrlDiscovery;
import dev.roster.server.config.ConfigView;
import dev.roster.server.environment.EnvironmentGate;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.EngineMembers;
import dev.roster.server.lifecycle.GracefulLeave;
import dev.roster.server.lifecycle.HaltOnFatal;
import dev.roster.server.lifecycle.LocalMembership;
import dev.roster.server.lifecycle.MemberRebuild;
import dev.roster.server.lifecycle.MemberRejoin;
import dev.roster.server.lifecycle.ServedContext;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.registry.HeldLeases;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.audit.AuditWriter;
import dev.roster.server.security.audit.AuditedStore;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.ProcessMemory;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Store;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MemberVersion;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import dev.roster.server.store.state.Replicator;
import dev.roster.server.store.state.StateMachine;
import dev.roster.server.tracing.Commits;
import dev.roster.server.tracing.TracedStore;
import dev.roster.server.trust.MasterKeys;
import dev.roster.server.trust.MemberTrust;
import dev.roster.server.upgrade.UpgradeGate;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;

/** The store and the engine that replicates it. */
@Configuration(proxyBeanMethods = false)
class StoreConfiguration {
    private static final Logger log = LoggerFactory.getLogger(StoreConfiguration.class);

    /** By then the others would have elected a leader anyway. */
    private static final Duration HAND_OVER = Duration.ofSeconds(3);

    @Bean
    DataDirectory dataDirectory(RosterProperties properties) {
        DataDirectory data = DataDirectory.open(properties.dataDir());
        ForceNewClusterCommand.refuseUnfinished(data);
        MasterKeys.restrictGenerated(data.path());
        // Netty unpacks its native library when the member port is opened.
        System.setProperty("io.netty.native.workdir", data.scratch("netty").toString());
        return data;
    }

    /** Runs watch listeners and the member's own asynchronous work, which may block. */
    @Bean(destroyMethod = "shutdown")
    ExecutorService watchExecutor() {
        ThreadFactory threads = Thread.ofVirtual().name("watch-", 0).factory();
        return Executors.newThreadPerTaskExecutor(task -> threads.newThread(() -> {
            AuditContext.beginWithoutEntry();
            task.run();
        }));
    }

    @Bean
    AtomixReplicator replicator(RosterProperties properties, DataDirectory data, MemberRejoin readmission,
            UrlDiscovery urls, MeterRegistry meters, InstantSource clock, SecureRandom random,
            @Value("${spring.application.version:#{null}}") @Nullable String version) {
        RosterProperties.Cluster cluster = properties.cluster();
        MemberRebuild.prepare(data.path(), clock.instant());
        ClusterMembers members = ClusterMembers.of(cluster, data.path(), urls);
        RaftConfig config = new RaftConfig(cluster.member(), members.all(), cluster.bindAddress().getHostAddress(),
                data.path(), cluster.electionTimeout(), cluster.heartbeatInterval(), cluster.commandTimeout(),
                new MemberTrust(InstantSource.system(), random, meters).establish(cluster, members.self()),
                new MemberVersion(version, DataVersion.NEWEST), cluster.joinsByItself(), cluster.replica());
        long heap = Runtime.getRuntime().maxMemory();
        long maxStateBytes = properties.store().maxBytes(heap);
        sayWhetherItFits(maxStateBytes, heap);
        ProcessMemory.warnIfShort();
        try {
            AtomixReplicator replicator = AtomixReplicator.start(config, new BatchMachine(StateMachine.empty()),
                    rules(properties.lease().holdBack()), maxStateBytes, meters,
                    readmission.noting(new HaltOnFatal()));
            replicator.ceaseToServe();
            return replicator;
        } catch (MemberStartException e) {
            throw new StartRefusedException(e.reason(), e.action());
        }
    }

    private static void sayWhetherItFits(long maxStateBytes, long heap) {
        long fitting = AtomixReplicator.fittingStateBytes(heap);
        if (maxStateBytes > fitting) {
            log.warn(
                    "roster.store.max-size is {} MiB, but the heap of {} MiB has room for {} MiB: this member may run out of"
                            + " memory before it refuses new data. Give it a larger heap (-Xmx), or leave the setting out",
                    maxStateBytes >> 20, heap >> 20, fitting >> 20);
        } else {
            log.info("The store may hold {} MiB, in a heap of {} MiB", maxStateBytes >> 20, heap >> 20);
        }
    }

    /** Heartbeats arrive by HTTP, which opens long after the store and closes long before it. */
    @Bean
    ApplicationListener<ApplicationReadyEvent> servingListener(AtomixReplicator replicator) {
        return _ -> replicator.serve();
    }

    @Bean
    @SuppressWarnings("ReferenceEquality")
    ApplicationListener<ContextClosedEvent> closingListener(AtomixReplicator replicator, ApplicationContext own) {
        return event -> {
            if (event.getApplicationContext() == own) {
                replicator.ceaseToServe();
                handOver(replicator);
            }
        };
    }

    /** Saves the others an election timeout. This member stops whether or not it succeeds. */
    private static void handOver(AtomixReplicator replicator) {
        boolean leads = replicator.member().equals(replicator.leader().orElse(null));
        if (leads && replicator.resign().exceptionally(_ -> false)
                .completeOnTimeout(false, HAND_OVER.toMillis(), TimeUnit.MILLISECONDS).join()) {
            log.info("This member stops, and has handed leadership over");
        }
    }

    private static HoldBackRules rules(RosterProperties.HoldBack holdBack) {
        return new HoldBackRules(holdBack.enabled(), holdBack.threshold(), holdBack.minimum(), holdBack.window(),
                holdBack.maxHold());
    }

    @Bean
    LeaseExpiry leaseExpiry(AtomixReplicator replicator) {
        return new EngineLeaseExpiry(replicator);
    }

    @Bean
    HeldLeases heldLeases(AtomixReplicator replicator) {
        return replicator::heldLeases;
    }

    @Bean
    Members members(AtomixReplicator replicator, GracefulLeave departure, DataDirectory data,
            @Qualifier("watchExecutor") Executor executor) {
        MemberRebuild rebuild = new MemberRebuild(data.path(), () -> replicator.divergence().isPresent(),
                new HaltOnFatal());
        replicator.answerPeers(MemberRebuild.SUBJECT, _ -> rebuild.request().getBytes(StandardCharsets.UTF_8),
                executor);
        return new EngineMembers(replicator, departure);
    }

    @Bean
    GracefulLeave departure(AtomixReplicator replicator, ConfigurableApplicationContext own, MemberRejoin readmission,
            @Qualifier("watchExecutor") Executor executor) {
        GracefulLeave departure = new GracefulLeave(readmission.noting(new LocalMembership(replicator)),
                new ServedContext(own));
        replicator.answerPeers(GracefulLeave.SUBJECT, _ -> departure.leave().getBytes(StandardCharsets.UTF_8),
                executor);
        return departure;
    }

    @Bean
    Peers peers(AtomixReplicator replicator, @Qualifier("watchExecutor") Executor executor) {
        return new EnginePeers(replicator, executor);
    }

    @Bean
    Reserve reserve(AtomixReplicator replicator) {
        return new Reserve(replicator.stateMachine()::view, replicator::stateSize, replicator::stateLimit,
                () -> replicator.members().size());
    }

    @Bean
    DiskReserve diskReserve(AtomixReplicator replicator) {
        return new DiskReserve(replicator::diskReserveLeft, () -> replicator.members().size());
    }

    @Bean
    SpaceCensus spaceCensus(AtomixReplicator replicator, Reserve reserve, DiskReserve disk, InstantSource clock) {
        return new SpaceCensus(replicator.stateMachine()::view, reserve, disk,
                (view, key) -> new ConfigView(view).isHistory(key), clock);
    }

    @Bean
    Job spaceCensusJob(SpaceCensus census, AtomixReplicator replicator) {
        return Job.every("space-census", Duration.ofSeconds(1), census::look).onlyIf(replicator::hasCaughtUp);
    }

    @Bean
    Job reserveJob(Reserve reserve, AtomixReplicator replicator) {
        return Job.every("store-reserve", Duration.ofSeconds(1), reserve::look).onlyIf(replicator::hasCaughtUp);
    }

    @Bean
    Store store(Replicator replicator, @Qualifier("watchExecutor") Executor watchExecutor, Reserve reserve,
            DiskReserve disk, SpaceCensus census, AuditWriter audit, Optional<Commits> traced, InstantSource clock) {
        Store gated = new EnvironmentGate(new UpgradeGate(new ReplicatedStore(replicator, watchExecutor)),
                name -> Environments.firstRecord(name, clock.instant(), AuditContext.caller().orElse(null)));
        Store store = new AuditedStore(new ReservingStore(gated, reserve, disk, census), audit);
        return traced.isPresent() ? new TracedStore(store, traced.get()) : store;
    }

    @Bean
    ClusterView clusterView(AtomixReplicator replicator, Store store, GracefulLeave departure) {
        return new ClusterView() {
            @Override
            public ClusterState state() {
                return new ClusterState(replicator.cluster().map(UUID::toString).orElse(null), replicator.member(),
                        replicator.leader().orElse(null), replicator.term(),
                        store.view().revision().value(),
                        replicator.members().stream()
                                .filter(member -> !departure.isUnderWay() || !member.id().equals(replicator.member()))
                                .map(StoreConfiguration::memberOf).toList(),
                        store.dataVersion().number(), replicator.hasCaughtUp(), replicator.disagreement().orElse(null));
            }

            @Override
            public boolean isLeader() {
                return replicator.member().equals(replicator.leader().orElse(null));
            }
        };
    }

    private static ClusterMember memberOf(MemberStatus member) {
        MemberVersion version = member.version();
        return new ClusterMember(member.id(), member.address(), member.voter(), member.reachable(),
                version == null ? null : version.program(), version == null ? null : version.knows().number(),
                member.stalled(), member.replica(), member.divergence());
    }
}
