package dev.roster.server.kv.consul;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Steps;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consul's prepared queries. One whose session has ended is hidden at once, and deleted by a later write. Thread-safe.
 */
public final class StoredQueries {
    /** Limit (Consul): Prepared queries. */
    private static final int MAX_QUERIES = 1000;
    /** Limit (Consul): Size of a prepared query. */
    private static final int MAX_BYTES = 8 * 1024;
    private static final int VERSION = 1;

    private final Store store;
    private final Layout layout;
    private final LongSupplier random;

    /** Every write compares the same marker, so those of one member take turns. */
    private final Lock turn = new ReentrantLock(true);
    private volatile Decoded decoded = new Decoded(0, List.of());

    private record Decoded(long revision, List<Query> queries) {}

    /**
     * What is stored of a query.
     *
     * @param template whether it serves all names that begin with its own
     * @param grantName the service name by which grants cover it. A template needs a grant on all services
     * @param session with which it ends; empty for none
     * @param json the definition in Consul's format
     */
    public record Definition(String name, boolean template, String grantName, String session, String json) {
        Value encode() {
            return new ValueWriter(VERSION).text(name).flag(template).text(grantName).text(session).text(json)
                    .toValue();
        }

        static Definition decode(Value stored) {
            ValueReader reader = new ValueReader(stored, VERSION);
            Definition definition = new Definition(reader.text("name"), reader.flag("template"),
                    reader.text("grantName"), reader.text("session"), reader.text("json"));
            reader.end();
            return definition;
        }
    }

    /** A query with the revisions that created and last changed it. */
    public record Query(String id, Definition definition, long created, long modified) {
        private boolean isCalled(String name) {
            return id.equalsIgnoreCase(name)
                    || (definition.name.equalsIgnoreCase(name) && (definition.template || !name.isEmpty()));
        }

        private boolean isTemplateFor(String name) {
            return definition.template && name.regionMatches(true, 0, definition.name, 0, definition.name.length());
        }
    }

    public StoredQueries(Store store, NamespaceName namespace, LongSupplier random) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.random = random;
    }

    /** Creates a query, and returns its id. */
    public String create(Caller caller, Definition definition) {
        String id = new UUID(random.getAsLong(), random.getAsLong()).toString();
        var _ = write(caller, id, definition, true);
        return id;
    }

    /** Replaces a query, or deletes it if the definition is null. Returns whether it existed. */
    public boolean replace(Caller caller, String id, @Nullable Definition definition) {
        return write(caller, id, definition, false);
    }

    private boolean write(Caller caller, String id, @Nullable Definition definition, boolean create) {
        caller.requireSomewhere(Role.APPLICATION, layout.tree.namespace(), AccessScope.Kind.SERVICES);
        if (definition != null) {
            caller.require(Role.APPLICATION, scope(definition));
            KeyLimits.checkMost("query", definition.encode().size(), MAX_BYTES, " bytes");
        }
        turn.lock();
        try {
            return OptimisticChange.<Boolean>byThePresent(store, view -> {
                Optional<Query> before = live(view, query -> query.id.equals(id)).findFirst();
                if (before.isEmpty() && !create) {
                    return Optional.of(false);
                }
                before.ifPresent(query -> caller.require(Role.APPLICATION, scope(query.definition)));
                return Outcome.await(store.commit(change(view, id, definition))).succeeded()
                        ? Optional.of(true)
                        : Optional.empty();
            }).orElseThrow(Steps::busy);
        } finally {
            turn.unlock();
        }
    }

    private Txn change(ReadView view, String id, @Nullable Definition definition) {
        Key key = layout.queries.key(id);
        List<Operation> operations = new ArrayList<>(List.of(Layout.mark(layout.queriesChanged),
                definition == null ? Layout.delete(key) : Layout.put(key, checked(view, id, definition).encode())));
        all(view).stream().filter(query -> !isLive(view, query.definition))
                .forEach(query -> operations.add(Layout.delete(layout.queries.key(query.id))));
        return new Txn(List.of(Layout.unchanged(view, layout.queriesChanged)), operations, List.of());
    }

    private Definition checked(ReadView view, String id, Definition definition) {
        List<Query> others = live(view, query -> !query.id.equals(id)).toList();
        long ofService = others.stream().filter(other -> other.definition.grantName.equals(definition.grantName))
                .count();
        if (FairLimit.room(MAX_QUERIES, others.size(), ofService) == 0) {
            KeyLimits.checkMost("query", others.size() + 1, MAX_QUERIES, " prepared queries");
        }
        if ((definition.template || !definition.name.isEmpty())
                && others.stream().anyMatch(other -> other.isCalled(definition.name))) {
            throw new InvalidArgumentException("Name", definition.name, "a name that no other query has");
        }
        if (!isLive(view, definition)) {
            throw new InvalidArgumentException("Session", definition.session, "the ID of an existing session");
        }
        return definition;
    }

    /** Lists the queries that the caller may read. */
    public IndexedRead<Query> list(Caller caller) {
        caller.requireSomewhere(Role.READER, layout.tree.namespace(), AccessScope.Kind.SERVICES);
        ReadView view = store.view();
        return new IndexedRead<>(live(view, query -> caller.may(Role.READER, scope(query.definition))).toList(),
                Layout.modified(view, layout.queriesChanged), store, KeyRange.of(layout.queriesChanged),
                view.revision());
    }

    /** Finds a query by id, by name, or as the longest matching template. Running one takes no right on it. */
    public Optional<Query> resolve(String name) {
        ReadView view = store.view();
        return live(view, query -> query.isCalled(name)).findFirst()
                .or(() -> live(view, query -> query.isTemplateFor(name))
                        .max(Comparator.comparingInt(query -> query.definition.name.length())));
    }

    /** Returns what a caller needs a role on to read or change a query. */
    public AccessScope scope(Definition definition) {
        return definition.template
                ? AccessScope.every(AccessScope.Kind.SERVICES, layout.tree.namespace())
                : AccessScope.of(AccessScope.Kind.SERVICES, layout.tree.namespace(), definition.grantName);
    }

    private Stream<Query> live(ReadView view, Predicate<Query> wanted) {
        return all(view).stream().filter(wanted).filter(query -> isLive(view, query.definition));
    }

    private boolean isLive(ReadView view, Definition definition) {
        String session = definition.session;
        return session.isEmpty() || (Session.isId(session) && view.find(layout.sessions.key(session)).isPresent());
    }

    private List<Query> all(ReadView view) {
        long revision = Layout.modified(view, layout.queriesChanged);
        Decoded known = decoded;
        if (known.revision != revision) {
            known = new Decoded(revision, view.read(layout.queries.below(""), Integer.MAX_VALUE).keys().stream()
                    .map(stored -> new Query(layout.queries.nameOf(stored.key()), Definition.decode(stored.value()),
                            stored.created().value(), stored.modified().value()))
                    .toList());
            decoded = known;
        }
        return known.queries;
    }
}
