package dev.roster.server.kv.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Steps;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The latest of Consul's events, in a ring. Grants name an event as the key {@code event/NAME}. Thread-safe. */
public final class UserEvents {

    /** As many as an agent of Consul keeps. Part of the stored form. */
    static final int SLOTS = 256;

    /**
     * Limit (Consul): Name, filters and payload of an event together.
     *
     * <p>Twice what Consul's gossip carries.
     */
    private static final int MAX_BYTES = 1024;
    private static final int VERSION = 1;

    private final Store store;
    private final Layout layout;
    private final LongSupplier random;

    /** Every event competes for the next slot, so those of one member take turns. */
    private final Lock turn = new ReentrantLock(true);

    /** Regular expressions that choose the receiving hosts; empty for all. */
    public record Filters(String node, String service, String tag) {}

    /**
     * An event.
     *
     * @param index for blocking queries; rises with each event
     * @param salt makes the id unique
     * @param payload in Base64
     */
    public record Event(long index, long salt, String name, String payload, Filters filters) {

        /** Clients find the last event that they saw by comparing the index with the XOR of the id's halves. */
        public String id() {
            return new UUID(salt, salt ^ index).toString();
        }

        Value encode() {
            return new ValueWriter(VERSION).number(index).fixed(salt).text(name).text(payload).text(filters.node)
                    .text(filters.service).text(filters.tag).toValue();
        }

        static Event decode(Value stored) {
            ValueReader reader = new ValueReader(stored, VERSION);
            Event event = new Event(reader.number("index"), reader.fixed("salt"), reader.text("name"),
                    reader.text("payload"),
                    new Filters(reader.text("node"), reader.text("service"), reader.text("tag")));
            reader.end();
            return event;
        }
    }

    public UserEvents(Store store, NamespaceName namespace, LongSupplier random) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.random = random;
    }

    /** Stores an event in place of the oldest. */
    public Event fire(Caller caller, String name, byte[] payload, Filters filters) {
        int bytes = payload.length
                + (name + filters.node + filters.service + filters.tag).getBytes(StandardCharsets.UTF_8).length;
        KeyLimits.checkMost("event", bytes, MAX_BYTES, " bytes");
        layout.tree.require(caller, Tree.WRITE, granted(name));
        String encoded = Base64.getEncoder().encodeToString(payload);
        turn.lock();
        try {
            return OptimisticChange.<Event>byThePresent(store, view -> {
                long count = view.find(layout.eventsChanged).map(KeyValue::version).orElse(0L);
                // Index 1 stands for an empty list.
                Event event = new Event(count + 2, random.getAsLong(), name, encoded, filters);
                Txn txn = Txn.when(List.of(Layout.unchanged(view, layout.eventsChanged)),
                        Layout.mark(layout.eventsChanged),
                        Layout.put(layout.events.key(Long.toString(count % SLOTS)), event.encode()));
                return Outcome.await(store.commit(txn)).succeeded() ? Optional.of(event) : Optional.empty();
            }).orElseThrow(Steps::busy);
        } finally {
            turn.unlock();
        }
    }

    /** Lists the wanted events that the caller may read, the oldest first. */
    public IndexedRead<Event> list(Caller caller, Predicate<Event> wanted) {
        layout.tree.requireSomewhere(caller, Tree.READ);
        ReadView view = store.view();
        List<Event> events = view.read(layout.events.below(""), SLOTS).keys().stream()
                .map(stored -> Event.decode(stored.value()))
                .filter(event -> layout.tree.allows(caller, Tree.READ, granted(event.name))).filter(wanted)
                .sorted(Comparator.comparingLong(Event::index)).toList();
        return new IndexedRead<>(events, events.isEmpty() ? 0 : events.getLast().index, store,
                KeyRange.of(layout.eventsChanged), view.revision());
    }

    private static KeyRange granted(String name) {
        return KeyRange.of(Key.of("event/" + name));
    }
}
