package dev.roster.server.registry.index;

import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.RegistryChanges.InstanceEvent;
import dev.roster.server.registry.RegistryChanges.ServiceEvent;
import dev.roster.server.registry.TrafficSplit;
import dev.roster.server.registry.index.IndexState.Alias;
import dev.roster.server.registry.index.RecentChange.Kind;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns changes of keys into states of the index. For one thread at a time. */
final class IndexWriter {

    /** Limit on tombstones of removed services. Dropping one only ends a wait for an absent service early. */
    static final int MAX_GONE = 4096;

    private static final Logger log = LoggerFactory.getLogger(IndexWriter.class);

    private TreePMap<String, IndexedService> services = TreePMap.empty();
    private TreePMap<String, IndexedService> gone = TreePMap.empty();
    private TreePMap<Alias, InstanceKey> aliases = TreePMap.empty(Alias.ORDER);
    private final Map<ServiceKey, TrafficSplit> splits = new HashMap<>();
    private Set<String> changedNames = new HashSet<>();
    private ChangeWindow window;
    private long changedAt;
    private long catalogChangedAt;
    private long forgottenAt;
    private long bytes;

    /**
     * Starts from the keys at a revision. Earlier removals left no trace, so everything counts as changed at it.
     *
     * @param earlier the state that readers still see, if any; its instances are reused to save memory
     */
    IndexWriter(long revision, List<KeyValue> keys, @Nullable IndexState earlier, long now) {
        window = ChangeWindow.empty(revision == 0 ? null : now);
        changedAt = revision;
        catalogChangedAt = revision;
        forgottenAt = revision;
        keys.forEach(stored -> index(revision, new KeyEvent(stored.key(), stored, null), earlier));
    }

    void apply(long revision, KeyEvent event, long now) {
        KeyValue stored = event.current() == null ? event.previous() : event.current();
        index(revision, event, null).ifPresent(
                change -> window = window
                        .plus(new ChangeWindow.Entry(change, now, Objects.requireNonNull(stored).memoryBytes())));
    }

    /** Returns the state, once all changes up to a revision are applied. */
    IndexState state(long revision, long now) {
        window = window.trimmed(now);
        return new IndexState(revision, changedAt, catalogChangedAt, forgottenAt, services, gone, aliases, window,
                bytes);
    }

    /** Returns the folded names of the services that have changed since the last call. */
    Set<String> takeChangedNames() {
        Set<String> taken = changedNames;
        changedNames = new HashSet<>();
        return taken;
    }

    private Optional<RecentChange> index(long revision, KeyEvent event, @Nullable IndexState earlier) {
        bytes += Footprint.ofCharacters(event.current()) - Footprint.ofCharacters(event.previous());
        try {
            RegistryChanges.decodeService(event).ifPresent(change -> define(revision, change));
            return RegistryChanges.decodeInstance(event).map(InstanceEvent::forCallers)
                    .flatMap(change -> replace(revision, earlier == null ? change : shared(change, earlier)));
        } catch (CorruptStateException e) {
            // One corrupt record must not make the whole namespace unavailable.
            log.error("The index leaves out {}, which cannot be read", event.key(), e);
            return Optional.empty();
        }
    }

    private static InstanceEvent shared(InstanceEvent event, IndexState earlier) {
        return earlier.findInstance(event.key()).filter(known -> known.equals(event.instance()))
                .map(known -> new InstanceEvent(known.key(), known)).orElse(event);
    }

    void define(long revision, ServiceEvent event) {
        DefinedService defined = event.defined();
        IndexedService before = service(event.key());
        put(before, before.defined(defined == null ? null : defined.definition(), revision));
    }

    /** Sets or removes the split of a service, which need not exist. */
    void split(long revision, ServiceKey key, @Nullable TrafficSplit split, long now) {
        splits.compute(key, (_, _) -> split);
        IndexedService before = service(key);
        if (before.exists()) {
            IndexedService after = before.split(split, revision);
            put(before, after);
            if (split == null) {
                // Deltas include all instances of a split service, so only the return to their own weights needs entries.
                after.instances().forEach(one -> window = window
                        .plus(new ChangeWindow.Entry(new RecentChange(revision, Kind.MODIFIED, one), now, 0)));
            }
        }
    }

    Optional<RecentChange> replace(long revision, InstanceEvent event) {
        RegisteredInstance instance = event.instance();
        // The event has a copy of the key, which is not worth keeping.
        InstanceKey key = instance == null ? event.key() : instance.key();
        IndexedService before = service(key.service());
        RegisteredInstance old = before.findInstance(key.id()).orElse(null);
        if (key.service().isLanes() && old == null && (instance == null || instance.registration().origin() == null)) {
            // Other protocols cannot follow lanes. What their own clients register must be found for its heartbeats.
            return Optional.empty();
        }
        IndexedService after = before.with(key.id(), instance, revision);
        put(before, after);
        bytes += Footprint.of(instance) - Footprint.of(old);
        replaceAliases(key, aliasesOf(old), aliasesOf(instance));
        if (Stream.concat(tagsOf(old), tagsOf(instance)).anyMatch(tag -> before.hasTag(tag) != after.hasTag(tag))) {
            catalogChangedAt = revision;
        }
        return instance == null
                ? Optional.ofNullable(old).map(last -> new RecentChange(revision, Kind.REMOVED, last))
                : Optional.of(new RecentChange(revision, old == null ? Kind.ADDED : Kind.MODIFIED, instance));
    }

    IndexedService service(ServiceKey key) {
        return Objects.requireNonNullElseGet(services.get(IndexState.order(key)),
                () -> IndexedService.absent(key).split(splits.get(key), 0));
    }

    private void put(IndexedService before, IndexedService after) {
        String order = IndexState.order(after.key());
        services = after.exists() ? services.plus(order, after) : services.minus(order);
        gone = after.exists() ? gone.minus(order) : gone.plus(order, after);
        bytes += Footprint.of(after) - Footprint.of(before);
        changedNames.add(IndexState.folded(after.key().name().value()));
        changedAt = after.changedAt();
        if (before.exists() != after.exists() || before.hasInstances() != after.hasInstances()) {
            catalogChangedAt = changedAt;
        }
        if (gone.size() > MAX_GONE) {
            forgetOlderHalf();
        }
    }

    private void forgetOlderHalf() {
        for (IndexedService old : gone.values().stream().sorted(Comparator.comparingLong(IndexedService::changedAt))
                .limit(MAX_GONE / 2).toList()) {
            gone = gone.minus(IndexState.order(old.key()));
            forgottenAt = old.changedAt();
        }
    }

    private void replaceAliases(InstanceKey key, Set<Alias> before, Set<Alias> after) {
        if (!before.equals(after)) {
            aliases = aliases.minusAll(before);
            after.forEach(alias -> aliases = aliases.plus(alias, key));
        }
    }

    private static Set<Alias> aliasesOf(@Nullable RegisteredInstance instance) {
        Set<Alias> found = new HashSet<>();
        if (instance != null) {
            String service = instance.key().service().name().value();
            String id = instance.key().id().value();
            found.add(new Alias(IndexState.HOSTS, ForeignNames.fold(instance.registration().endpoint().host()), service,
                    id));
            Origin origin = instance.registration().origin();
            if (origin != null) {
                origin.aliases().forEach(text -> found.add(new Alias(origin.protocol(), text, service, id)));
            }
        }
        return found;
    }

    private static Stream<String> tagsOf(@Nullable RegisteredInstance instance) {
        return instance == null ? Stream.empty() : ForeignRegistration.tagsOf(instance).stream();
    }
}
