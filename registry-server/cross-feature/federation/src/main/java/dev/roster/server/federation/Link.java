package dev.roster.server.federation;

import dev.roster.api.federation.FollowPosition;
import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.api.federation.FollowedInstance;
import dev.roster.api.federation.FollowedItem;
import dev.roster.api.federation.InstanceOffer;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.federation.FederationRecords.Arrival;
import dev.roster.server.federation.FederationRecords.Position;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one data center into local copies. Run it repeatedly from one thread while this member is the leader.
 *
 * <p>Every write compares the stored position with the one read before the request. So a response is stored only on top
 * of the state that it continues, even if two members believe that they lead.
 */
public final class Link {
    /**
     * How far the position may run ahead of the stored one over empty revisions. Storing each would loop forever
     * between mutual followers; storing none would let it fall out of the other's history.
     */
    private static final long MAX_UNSTORED = 10_000;

    private static final int REMOVED_AT_ONCE = 10_000;
    private static final Logger log = LoggerFactory.getLogger(Link.class);

    private final Store store;
    private final LargeTxn large;
    private final Lock turn;
    private final String name;
    private final Topology.Source source;
    private final Remote remote;
    private final LastContacts contacts;
    private final Partner partner;
    private @Nullable Progress progress;

    /** This member's progress since a stored position. */
    private static final class Progress {
        /** A guard that no other member has written. */
        Compare stored;
        long storedRevision;
        @Nullable
        FollowPosition position;
        Named named = new Named();
        /** The latest time at which the copies are known to have been current. */
        long currentAt;
        /** When the snapshot under way was asked for. */
        long snapshotAt;
        @Nullable
        Duration lag;
        /** Memory that the copies take. */
        long bytes;

        Progress(Compare stored, @Nullable FollowPosition position, long now) {
            this.stored = stored;
            this.position = position;
            this.storedRevision = position == null ? 0 : position.revision();
            this.currentAt = now;
        }
    }

    /** The copies that the running snapshot has listed, and their memory size. */
    private static final class Named {
        final Map<Key, Long> sizes = new HashMap<>();
        long bytes;

        /** Idempotent, because a failed part lists its copies again. */
        void add(Key key, @Nullable Value value) {
            long size = value == null ? 0 : memoryBytes(key, value);
            bytes += size - Objects.requireNonNullElse(sizes.put(key, size), 0L);
        }
    }

    /**
     * Creates the link.
     *
     * @param random generates ids for the parts of large transactions
     * @param turn held while copies are written; shared with {@link Failover}
     * @param name of this data center
     */
    public Link(Store store, LongSupplier random, Lock turn, String name, Topology.Source source, Remote remote,
            LastContacts contacts) {
        this.store = store;
        this.large = new LargeTxn(store, random, FederationKeys.PARTS);
        this.turn = turn;
        this.name = name;
        this.source = source;
        this.remote = remote;
        this.contacts = contacts;
        this.partner = Partner.followed(source.name());
    }

    /** Polls once and stores the response. Returns whether that succeeded, so that the next round may start at once. */
    public boolean round() throws InterruptedException {
        try {
            return exchange();
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()), e);
        } catch (InvalidArgumentException e) {
            fail("its response cannot be used here: " + e.getMessage(), e);
        } catch (StoreException e) {
            progress = null;
            fail("this cluster cannot store the received data: " + e.getMessage(), e);
        }
        return false;
    }

    private void fail(String problem, Exception cause) {
        log.debug("The link {} has failed: {}", partner, problem, cause);
        contacts.failed(partner, problem);
    }

    private boolean exchange() throws IOException, InterruptedException {
        ReadView view = store.view();
        Compare stored = Compare.unchanged(view, FederationKeys.position(source.name()));
        long asked = contacts.nanoTime();
        if (progress == null || !progress.stored.equals(stored)) {
            progress = new Progress(stored, Position.findWhole(view, source).orElse(null), asked);
            progress.bytes = Stream
                    .of(FederationKeys.instances(source.name()), FederationKeys.declared(source.name()),
                            FederationKeys.items(source.name()))
                    .flatMap(range -> view.read(range, Integer.MAX_VALUE).keys().stream())
                    .mapToLong(KeyValue::memoryBytes).sum();
        }
        Progress from = progress;
        FollowedChanges page = remote.ask(new FollowRequest(name, names(source.services()), names(source.configs()),
                from.position, from.lag));
        if (!source.name().equals(page.datacenter())) {
            throw new IOException("the remote data center identifies itself as " + page.datacenter());
        }
        if (!(page.snapshot() ? storePart(from, page, asked) : storeChanges(from, page))) {
            progress = null;
            return false;
        }
        from.position = page.position();
        long now = contacts.nanoTime();
        if (page.current()) {
            from.currentAt = asked + Math.clamp(page.waited().toNanos(), 0, now - asked);
        }
        from.lag = Duration.ofNanos(now - from.currentAt);
        contacts.heard(partner, from.lag, page.refused());
        return true;
    }

    private static List<String> names(Map<NamespaceName, NamespaceName> namespaces) {
        return namespaces.keySet().stream().map(NamespaceName::value).toList();
    }

    private boolean storeChanges(Progress from, FollowedChanges page) throws IOException {
        List<Operation> writes = writes(page, (_, _) -> {});
        long growth = growth(writes);
        if (growth > 0) {
            requireRoom(from.bytes + growth);
        }
        return (writes.isEmpty() && page.position().revision() - from.storedRevision < MAX_UNSTORED)
                || commit(from, writes, page.position());
    }

    /** Old copies stay until the snapshot is complete, so lookups never see too few instances. */
    private boolean storePart(Progress from, FollowedChanges page, long asked) throws IOException {
        FollowPosition before = from.position;
        FollowPosition now = page.position();
        if (before == null || before.after() == null || before.revision() != now.revision()
                || !before.history().equals(now.history())) {
            log.info("Taking a snapshot of data center {} at its revision {}", source.name(), now.revision());
            from.named = refusedItems(page.refused());
            from.snapshotAt = asked;
        }
        List<Operation> writes = writes(page, from.named::add);
        if (!page.instances().isEmpty() || !page.items().isEmpty()) {
            requireRoom(from.named.bytes);
        }
        // Restarted snapshots must not pile up copies: beyond twice the limit, old ones are removed early.
        long growth = growth(writes);
        boolean crowded = growth > 0 && from.bytes + growth - source.maxBytes() > source.maxBytes();
        if (!commit(from, writes, null) || ((crowded || now.after() == null) && !removeUnnamed(from))) {
            return false;
        }
        if (now.after() != null) {
            return true;
        }
        from.named = new Named();
        from.currentAt = from.snapshotAt;
        return commit(from, List.of(), now);
    }

    /** Keeps the items that may no longer be read. Such instances are removed, as failures would go unnoticed. */
    private Named refusedItems(List<String> refused) {
        List<NamespaceName> untold = source.configs().entrySet().stream()
                .filter(pair -> refused.contains("configs/" + pair.getKey())).map(Map.Entry::getValue).toList();
        Named kept = new Named();
        store.view().scan(FederationKeys.items(source.name()), copy -> {
            if (untold.contains(FederationKeys.readItem(copy.key()).namespace())) {
                kept.add(copy.key(), copy.value());
            }
            return true;
        });
        return kept;
    }

    private boolean removeUnnamed(Progress from) {
        for (List<Operation> removals = removals(from.named); !removals.isEmpty(); removals = removals(from.named)) {
            if (!commit(from, removals, null)) {
                return false;
            }
        }
        return true;
    }

    private List<Operation> removals(Named named) {
        ReadView view = store.view();
        List<Operation> removals = new ArrayList<>();
        for (KeyRange range : List.of(FederationKeys.instances(source.name()),
                FederationKeys.declared(source.name()))) {
            view.scan(range, copy -> {
                if (!named.sizes.containsKey(copy.key())) {
                    write(view, copy.key(), null, removals);
                }
                return removals.size() < REMOVED_AT_ONCE;
            });
        }
        view.scan(FederationKeys.items(source.name()), copy -> {
            if (!named.sizes.containsKey(copy.key())) {
                write(view, copy.key(), null, removals);
                if (isFollowed(copy)) {
                    removals.add(arrival(FederationKeys.readItem(copy.key())));
                }
            }
            return removals.size() < REMOVED_AT_ONCE;
        });
        view.scan(FederationKeys.arrivals(source.name()), arrival -> {
            if (!isFollowed(arrival)) {
                write(view, arrival.key(), null, removals);
            }
            return removals.size() < REMOVED_AT_ONCE;
        });
        return removals;
    }

    private boolean isFollowed(KeyValue ofItem) {
        return source.configs().containsValue(FederationKeys.readItem(ofItem.key()).namespace());
    }

    private List<Operation> writes(FollowedChanges page, BiConsumer<Key, @Nullable Value> named) {
        ReadView view = store.view();
        List<Operation> writes = new ArrayList<>();
        for (FollowedInstance instance : page.instances()) {
            Key key = FederationKeys.instance(source.name(), new InstanceKey(
                    new ServiceKey(here(source.services(), instance.namespace()), new ServiceName(instance.service())),
                    new InstanceId(instance.id())));
            Value copy = copy(instance);
            named.accept(key, copy);
            write(view, key, copy, writes);
            Value declared = FederationRecords.declared(instance.offer(), copy);
            if (declared != null) {
                named.accept(FederationKeys.declared(key), declared);
            }
            write(view, FederationKeys.declared(key), declared, writes);
        }
        for (FollowedItem told : page.items()) {
            ItemKey item = new ItemKey(here(source.configs(), told.namespace()), new ItemName(told.name()));
            Key key = FederationKeys.item(source.name(), item);
            Value copy = told.offer() == null ? null : FederationRecords.item(told.offer());
            named.accept(key, copy);
            if (write(view, key, copy, writes)) {
                writes.add(arrival(item));
            }
        }
        return writes;
    }

    private static NamespaceName here(Map<NamespaceName, NamespaceName> followed, String there) {
        return Objects.requireNonNull(followed.get(new NamespaceName(there)), "a namespace that was not asked for");
    }

    private Operation arrival(ItemKey item) {
        return new PutKey(FederationKeys.arrival(source.name(), item), Arrival.NEW.toValue()).withoutPrevious();
    }

    /** One instance that is invalid here must not block the others. */
    private @Nullable Value copy(FollowedInstance instance) {
        InstanceOffer offer = instance.offer();
        if (offer == null) {
            return null;
        }
        try {
            return FederationRecords
                    .instance(new Registration(new Endpoint(offer.host(), offer.port(), offer.secure(), offer.ports()),
                            null, offer.warning() ? InstanceStatus.WARNING : InstanceStatus.UP,
                            new Traits(offer.zone(), offer.cluster(), offer.version(), offer.tags(), offer.weight(),
                                    offer.metadata()),
                            List.of()));
        } catch (InvalidArgumentException e) {
            log.warn("Instance {} of service {} in data center {} is left out: {}", instance.id(), instance.service(),
                    source.name(), e.getMessage());
            return null;
        }
    }

    /** Adds a put or delete unless the key already has that value; returns whether it did. */
    private static boolean write(ReadView view, Key key, @Nullable Value value, List<Operation> writes) {
        if (Objects.equals(view.find(key).map(KeyValue::value).orElse(null), value)) {
            return false;
        }
        writes.add(value == null ? new DeleteKeys(key).withoutPrevious() : new PutKey(key, value).withoutPrevious());
        return true;
    }

    /** Returns how much more memory the copies take after some writes. */
    private long growth(List<Operation> writes) {
        ReadView view = store.view();
        KeyRange arrivals = FederationKeys.arrivals(source.name());
        long growth = 0;
        for (Operation write : writes) {
            Key key = write instanceof PutKey put ? put.key() : ((DeleteKeys) write).range().from();
            if (!arrivals.contains(key)) {
                growth -= view.find(key).map(KeyValue::memoryBytes).orElse(0L);
                if (write instanceof PutKey put) {
                    growth += memoryBytes(key, put.value());
                }
            }
        }
        return growth;
    }

    private static long memoryBytes(Key key, Value value) {
        return new KeyValue(key, value, Revision.ZERO, Revision.ZERO, 1, LeaseId.NONE).memoryBytes();
    }

    private void requireRoom(long bytes) throws IOException {
        if (bytes > source.maxBytes()) {
            throw new IOException("the copies would take more than " + source.maxBytes()
                    + " bytes: raise max-size, or follow fewer namespaces");
        }
    }

    /** @param reached null in the midst of a snapshot */
    private boolean commit(Progress from, List<Operation> writes, @Nullable FollowPosition reached) {
        long growth = growth(writes);
        Key key = FederationKeys.position(source.name());
        Position position = reached == null
                ? new Position(source.scope(), null, 0)
                : new Position(source.scope(), reached.history(), reached.revision());
        List<Operation> all = new ArrayList<>(writes);
        all.add(new PutKey(key, position.toValue()).withoutPrevious());
        turn.lock();
        try {
            TxnResult result = large.commit(List.of(from.stored), all, (_, _) -> {});
            from.stored = Compare.modifiedAt(key, result.revision());
            from.storedRevision = position.revision();
            from.bytes += growth;
            return result.succeeded();
        } finally {
            turn.unlock();
        }
    }
}
