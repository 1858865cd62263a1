package dev.roster.server.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.federation.DataCenters;
import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.api.federation.FollowedDataCenter;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Restores;
import dev.roster.server.fixture.Vaults;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A data center in memory, whose rounds the test runs one by one. */
final class Site implements AutoCloseable {
    static final NamespaceName SHOP = new NamespaceName("shop");
    static final NamespaceName STAGING = new NamespaceName("staging");
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final Duration BROKEN_AFTER = Duration.ofSeconds(10);

    final String name;
    final LocalStore local = new LocalStore();
    final Store store = local.store;
    final SecretVault vault = Vaults.open(local);
    final ServiceCatalog catalog = new ServiceCatalog(store, local.clock, new SecureRandom());
    final ConfigReleases releases = new ConfigReleases(store, local.clock, new SimpleMeterRegistry(), vault);
    final ChangeSets sets = new ChangeSets(store, local.clock, vault);
    final LastContacts contacts = new LastContacts(new FakePeers().join("m1"), this::nanoTime);
    final Lock turn = new ReentrantLock();
    /** Those of the others that cannot be reached. */
    final Set<String> cut = new HashSet<>();
    final List<FollowedChanges> answers = new ArrayList<>();
    String cluster;
    /** As whom followers ask here. */
    Caller follower = Callers.of(Role.READER);
    MeterRegistry meters = new SimpleMeterRegistry();
    Topology topology = new Topology(null, List.of(), Map.of(), BROKEN_AFTER);
    LinkWatch watch = new LinkWatch(store, topology, contacts, local.clock);
    private final List<Link> links = new ArrayList<>();
    private final List<Promotion> promotions = new ArrayList<>();
    private final Map<Site, Topology.Source> followed = new LinkedHashMap<>();
    private Failover failover = new Failover(store, turn, topology, local.clock);

    Site(String name) {
        this.name = name;
        this.cluster = "cluster of " + name;
    }

    private long nanoTime() {
        return Duration.between(Instant.parse("2026-01-01T00:00:00Z"), local.clock.instant()).toNanos();
    }

    /** Follows the services of shop, and the configuration of staging into shop. */
    void follow(Site other) {
        follow(other, new Topology.Source(other.name, Map.of(SHOP, SHOP), Map.of(STAGING, SHOP), Long.MAX_VALUE));
    }

    void follow(Site other, Topology.Source source) {
        followed.put(other, source);
        restart();
    }

    void followNobody() {
        followed.clear();
        restart();
    }

    /** Forgets what a leader knows in memory. */
    void restart() {
        topology = new Topology(name, List.copyOf(followed.values()), Map.of(), BROKEN_AFTER);
        failover.rest();
        failover = new Failover(store, turn, topology, local.clock);
        watch = new LinkWatch(store, topology, contacts, local.clock);
        links.clear();
        promotions.clear();
        followed.forEach((other, source) -> {
            links.add(link(other, request -> {
                if (cut.contains(other.name)) {
                    throw new IOException("the line is cut");
                }
                answers.add(other.answer(request));
                return answers.getLast();
            }));
            source.configs().keySet().forEach(
                    from -> promotions.add(new Promotion(store, sets, new AuditLog(), local.clock, source, from)));
        });
        watch.round();
    }

    Link link(Site other, Remote remote) {
        return new Link(store, new SecureRandom()::nextLong, turn, name, Objects.requireNonNull(followed.get(other)),
                remote, contacts);
    }

    FollowedChanges answer(FollowRequest request) {
        Topology answering = new Topology(name, List.of(),
                Map.of("east", follower.name(), "west", follower.name()), BROKEN_AFTER);
        return new ChangeExport(store, answering, () -> cluster, Reauthorization.open(), contacts, Duration.ZERO)
                .answer(follower, request);
    }

    /** Asks each of the others once, and tells whether one of them has more. */
    boolean ask() {
        boolean more = false;
        try {
            for (Link link : links) {
                more |= link.round() && !answers.getLast().current();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return more;
    }

    /** Does all that a leader does, until nothing is left. */
    void settle() {
        repeat(this::ask);
        watch.round();
        // Not by its cursor, which hears of a change a moment later.
        failover.rest();
        repeat(failover::round);
        promotions.forEach(promotion -> repeat(promotion::round));
    }

    private static void repeat(BooleanSupplier round) {
        for (int rounds = 0; round.getAsBoolean(); rounds++) {
            assertThat(rounds).as("rounds").isLessThan(1000);
        }
    }

    DataCenters report() {
        meters = new SimpleMeterRegistry();
        return new FederationReport(store, topology, watch, meters).get(ADMIN);
    }

    FollowedDataCenter first() {
        return report().follows().getFirst();
    }

    static ServiceKey service(String service) {
        return new ServiceKey(SHOP, new ServiceName(service));
    }

    static InstanceKey instance(String service, String id) {
        return new InstanceKey(service(service), new InstanceId(id));
    }

    void register(String service, String id, int port) {
        register(service, id, port, InstanceStatus.UP, Map.of());
    }

    void register(String service, String id, int port, InstanceStatus status, Map<String, String> metadata) {
        catalog.register(ADMIN, instance(service, id),
                new Registration(new Endpoint(name + ".example.org", port, false, Map.of()),
                        Duration.ofMinutes(30), status, new Traits(name, null, null, List.of("blue"), 2, metadata),
                        List.of()));
    }

    void deregister(String service, String id) {
        catalog.deregister(ADMIN, instance(service, id));
    }

    List<RegisteredInstance> instances(String service) {
        return new RegistryView(store.view()).service(service(service)).instances();
    }

    /** Returns the ids of the instances that callers get. */
    List<String> healthy(String service) {
        return instances(service).stream().filter(instance -> instance.status().isHealthy())
                .map(instance -> instance.key().id().value()).toList();
    }

    /** Returns the port of each copy from a data center, by id. */
    Map<String, Integer> copies(Site of) {
        return store.view().read(FederationKeys.instances(of.name), Integer.MAX_VALUE).keys().stream()
                .collect(Collectors.toMap(copy -> FederationKeys.readInstance(copy.key()).id().value(),
                        copy -> FederationRecords.readInstance(copy).endpoint().port()));
    }

    Optional<Release> item(NamespaceName namespace, String item) {
        return new ConfigView(store.view()).findRelease(new ItemKey(namespace, new ItemName(item)));
    }

    void publish(NamespaceName namespace, String item, String content) {
        publish(namespace, item, DocumentFormat.YAML, content);
    }

    void publish(NamespaceName namespace, String item, DocumentFormat format, String content) {
        releases.publish(ADMIN, new ItemKey(namespace, new ItemName(item)), new Publication(format, content, null),
                item(namespace, item).<ItemChange.Expectation>map(
                        last -> new ItemChange.Expectation.Version(last.entry().version()))
                        .orElseGet(ItemChange.Expectation.Absent::new));
    }

    void delete(NamespaceName namespace, String item) {
        releases.delete(ADMIN, new ItemKey(namespace, new ItemName(item)),
                item(namespace, item).orElseThrow().entry().version());
    }

    ChangeSet set(long id) {
        return sets.get(ADMIN, new ChangeSetKey(SHOP, id));
    }

    /** Returns the documents of a change set by item; "deleted" for a deletion. */
    Map<String, String> drafts(long id) {
        ChangeSet set = set(id);
        return set.drafts().stream().collect(Collectors.toMap(draft -> draft.item().value(),
                draft -> Objects.requireNonNullElse(sets.getDraft(ADMIN, set.key(), draft.item()).content(),
                        "deleted")));
    }

    void compact() {
        Outcome.await(store.commit(Txn.of(new PutKey(Key.of("unrelated"), Value.EMPTY))));
        Outcome.await(store.compact(new Compact(store.view().revision())));
    }

    void backUp(Path file) throws IOException {
        try (OutputStream output = Files.newOutputStream(file)) {
            new Backups(store, () -> new ClusterView.ClusterState(cluster, "m1", "m1", 1, local.revision(), List.of(),
                    store.dataVersion().number(), true), local.clock).begin().writeTo(output);
        }
    }

    void restore(Path file) throws IOException {
        new Restores(store, InstantSource.system(), Objects.requireNonNull(file.getParent()), _ -> {})
                .restore(Files.readAllBytes(file));
    }

    @Override
    public void close() {
        local.close();
    }
}
