package dev.roster.server.curator;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.RegistryException;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mirrors each discovery znode as a persistent instance. A new leader compares all znodes with all copies, then follows
 * the history of both, which also undoes late writes of its predecessor. Not thread-safe.
 */
public final class DiscoveryMirror {

    /** Maximum number of concurrent writes. */
    private static final int MAX_TOGETHER = 128;
    private static final int ROUNDS_BETWEEN_RETRIES = 5;
    private static final Caller MIRROR = new Caller("(zookeeper)", Role.APPLICATION, Caller.Means.NONE, "local", null);
    /** The name is documented, and operators set its level. */
    private static final Logger log = LoggerFactory.getLogger("dev.roster.server.mirror.DiscoveryMirror");

    private final Store store;
    private final Znodes znodes;
    private final DiscoveryRoots roots;
    private final ServiceCatalog catalog;
    private final Executor threads;
    private final MeterProvider<Counter> skipped;

    private final Map<InstanceKey, Announcement> copies = new HashMap<>();
    private final SequencedSet<Announcement> due = new LinkedHashSet<>();

    /** Znodes that the registry rejected, in retry order. */
    private final SequencedSet<Announcement> refused = new LinkedHashSet<>();
    private @Nullable Revision followed;
    private long rounds;

    /** Creates a mirror whose writes wait for the store on the given threads. */
    public DiscoveryMirror(Store store, Znodes znodes, DiscoveryRoots roots, ServiceCatalog catalog, Executor threads,
            MeterRegistry meters) {
        this.store = store;
        this.znodes = znodes;
        this.roots = roots;
        this.catalog = catalog;
        this.threads = threads;
        skipped = Counter.builder("roster.zookeeper.discovery.skipped")
                .description("Curator znodes not copied to the registry: invalid, forbidden or refused")
                .withRegistry(meters);
        // Registered at 0, so that the first skip shows as an increase.
        List.of("invalid", "forbidden", "refused").forEach(cause -> skipped.withTag("cause", cause));
    }

    /** Brings the registry in line with the znodes, and waits for that. For the leader. */
    public void reconcile() {
        try {
            follow(store.view());
            if (++rounds % ROUNDS_BETWEEN_RETRIES == 0) {
                refused.stream().limit(MAX_TOGETHER).forEach(due::add);
            }
            while (!due.isEmpty()) {
                settleSome(Outcome.await(store.linearizableView()));
            }
        } catch (RevisionCompactedException _) {
            reset();
        }
    }

    /** Drops what was learned as the leader; the next round reads everything again. */
    public void reset() {
        followed = null;
        copies.clear();
        due.clear();
        refused.clear();
    }

    private void follow(ReadView view) {
        if (followed == null) {
            noteAll(view);
        } else {
            noteChanges(view, followed);
        }
        followed = view.revision();
    }

    private void noteAll(ReadView view) {
        new RegistryView(view).instances(roots.namespace(), one -> Announcement.of(one).isPresent(), Integer.MAX_VALUE)
                .forEach(copy -> noteInstance(copy.key(), copy));
        for (KeyRange root : roots.ranges()) {
            view.scan(znodes.tree().stored(root), stored -> {
                noteZnode(stored.key());
                return true;
            });
        }
    }

    private void noteChanges(ReadView view, Revision since) {
        view.changes(RegistryChanges.range(roots.namespace()), since, (_, events) -> {
            events.forEach(event -> RegistryChanges.decodeInstance(event)
                    .ifPresent(change -> noteInstance(change.key(), change.instance())));
            return true;
        });
        for (KeyRange root : roots.ranges()) {
            view.changes(znodes.tree().stored(root), since, (_, events) -> {
                events.forEach(event -> noteZnode(event.key()));
                return true;
            });
        }
    }

    private void noteZnode(Key stored) {
        String path = znodes.tree().relative(stored).utf8();
        if (roots.holdsInstanceAt(path)) {
            due.add(new Announcement(path));
        }
    }

    private void noteInstance(InstanceKey key, @Nullable RegisteredInstance instance) {
        Optional.ofNullable(copies.remove(key)).ifPresent(due::add);
        Announcement.of(instance).ifPresent(source -> {
            copies.put(key, source);
            due.add(source);
        });
    }

    private void settleSome(ReadView view) {
        Map<Announcement, CompletableFuture<Boolean>> attempts = new LinkedHashMap<>();
        while (!due.isEmpty() && attempts.size() < MAX_TOGETHER) {
            Announcement znode = due.removeFirst();
            refused.addLast(znode);
            attempts.put(znode,
                    CompletableFuture.supplyAsync(() -> AuditContext.outside(() -> settle(view, znode)), threads));
        }
        attempts.forEach((znode, settled) -> {
            if (settled.join()) {
                refused.remove(znode);
            }
        });
    }

    /** Reconciles the registry with a znode. Returns false if a retry is needed. */
    private boolean settle(ReadView view, Announcement znode) {
        InstanceKey key = znode.key(roots.namespace());
        try {
            Registration wanted = wanted(view, znode);
            RegisteredInstance present = new RegistryView(view).findInstance(key).orElse(null);
            if (wanted == null) {
                if (znode.isSourceOf(present)) {
                    catalog.deregisterIf(MIRROR, key, znode::isSourceOf);
                }
            } else if (present == null || !wanted.equals(present.registration())) {
                register(znode, key, wanted);
            }
            return true;
        } catch (RegistryException | StoreException | InvalidArgumentException e) {
            skip(znode, "refused", e.getMessage());
            return false;
        }
    }

    private void register(Announcement znode, InstanceKey key, Registration wanted) {
        var _ = catalog.merge(MIRROR, key, present -> {
            if (present != null && !znode.isSourceOf(present)) {
                throw new InvalidArgumentException("id", key.id(), "one that no other instance of the service has");
            }
            return wanted;
        });
    }

    private @Nullable Registration wanted(ReadView view, Announcement znode) {
        String path = unmasked(view, znode);
        Optional<KeyValue> data = view.find(znodes.tree().stored(Key.of(path)));
        if (data.isEmpty() || !roots.holdsInstanceAt(znode.path())) {
            return null;
        }
        if (!znodes.isVouched(view, path)) {
            skip(znode, "forbidden", "its writer had no right to register the service");
            return null;
        }
        try {
            return znode.read(data.get().value());
        } catch (InvalidArgumentException e) {
            skip(znode, "invalid", e.getMessage());
            return null;
        }
    }

    /** Finds the znode behind a masked path, preferring one whose writer may register the service. */
    private String unmasked(ReadView view, Announcement znode) {
        int mask = znode.path().indexOf(DubboProvider.MASK, znode.path().lastIndexOf('/'));
        if (mask < 0) {
            return znode.path();
        }
        AtomicReference<String> found = new AtomicReference<>(znode.path());
        view.scan(znodes.tree().stored(KeyRange.prefix(znode.path().substring(0, mask))), stored -> {
            String path = znodes.tree().relative(stored.key()).utf8();
            if (!new Announcement(path).equals(znode)) {
                return true;
            }
            found.set(path);
            return !znodes.isVouched(view, path);
        });
        return Objects.requireNonNull(found.get());
    }

    private void skip(Announcement znode, String cause, @Nullable String why) {
        skipped.withTag("cause", cause).increment();
        log.debug("Znode {} is not mirrored: {}", znode.path(), why);
    }
}
