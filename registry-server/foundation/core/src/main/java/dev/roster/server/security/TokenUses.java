package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks token usage: last time and address, required role, and namespaces. This shows admins which tokens are unused
 * or over-privileged.
 *
 * <p>Members keep usage in memory and store it only when something is new, or hourly, because a heartbeat must not cost
 * a write. Usage lost in a crash is learned again. No rights depend on these keys.
 *
 * <p>{@link #note} is thread-safe; call {@link #store} from one thread.
 */
public final class TokenUses implements NamespaceMemory {

    /** The resolution of the stored last-use time. */
    static final Duration STEP = Duration.ofHours(1);

    /** Maximum number of tokens tracked per member; further ones are tracked when room frees up. */
    static final int MAX_KEPT = 10_000;

    /** A token used in more namespaces than this counts as used everywhere. */
    static final int MAX_NAMESPACES = 50;

    private static final String PREFIX = "security/use/";
    private static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int VERSION = 1;
    private static final int STORED_AT_ONCE = 200;
    private static final Logger log = LoggerFactory.getLogger(TokenUses.class);

    private final Store store;
    private final InstantSource clock;
    private final Map<TokenId, Use> seen = new ConcurrentHashMap<>();

    public TokenUses(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * The known usage of a token.
     *
     * @param last when it was last presented
     * @param address the client IP address at that time
     * @param role the highest role that was needed
     * @param everywhere whether it was also used outside any namespace
     * @param namespaces in which it was used
     */
    public record Use(Instant last, String address, Role role, boolean everywhere,
            SortedSet<NamespaceName> namespaces) {
        public Use {
            namespaces = Collections.unmodifiableSortedSet(new TreeSet<>(namespaces));
        }

        /** Merges two usage records. */
        Use and(Use other) {
            SortedSet<NamespaceName> all = new TreeSet<>(namespaces);
            all.addAll(other.namespaces);
            boolean tooMany = all.size() > MAX_NAMESPACES;
            Use later = last.isBefore(other.last) ? other : this;
            return new Use(later.last, later.address, role.includes(other.role) ? role : other.role,
                    everywhere || other.everywhere || tooMany, tooMany ? Collections.emptySortedSet() : all);
        }

        Use without(NamespaceName namespace) {
            SortedSet<NamespaceName> rest = new TreeSet<>(namespaces);
            return rest.remove(namespace) ? new Use(last, address, role, everywhere, rest) : this;
        }

        /** Returns whether another record covers this one, ignoring a slightly later time. */
        boolean isSaidBy(Use other) {
            return other.role.includes(role) && (other.everywhere || !everywhere)
                    && (other.everywhere || other.namespaces.containsAll(namespaces))
                    && last.isBefore(other.last.plus(STEP));
        }
    }

    /**
     * Records a use of the caller's token.
     *
     * @param needed the required role
     * @param namespace the namespace, null for a global action
     */
    public void note(Caller caller, Role needed, @Nullable NamespaceName namespace) {
        TokenId token = caller.token();
        if (token == null) {
            return;
        }
        Instant now = clock.instant();
        Use use = seen.get(token);
        boolean isNew = use == null || !use.role.includes(needed) || now.isAfter(use.last.plusSeconds(1))
                || (needed != Role.NONE && !use.everywhere
                        && (namespace == null || !use.namespaces.contains(namespace)));
        if (isNew && (use != null || seen.size() < MAX_KEPT)) {
            boolean nowhere = needed == Role.NONE;
            Use added = new Use(now, caller.address(), needed, namespace == null && !nowhere,
                    namespace == null || nowhere ? Collections.emptySortedSet() : new TreeSet<>(List.of(namespace)));
            seen.merge(token, added, Use::and);
        }
    }

    /** Stores new usage and drops that of deleted tokens. Failed writes are retried on the next call. */
    public void store() {
        try {
            ReadView view = store.view();
            seen.keySet().removeIf(token -> TokenTable.findById(view, token).isEmpty());
            List<Operation> operations = new ArrayList<>();
            for (Map.Entry<TokenId, Use> entry : seen.entrySet()) {
                TokenId token = entry.getKey();
                Use stored = find(view, token).orElse(null);
                if (operations.size() < STORED_AT_ONCE && (stored == null || !entry.getValue().isSaidBy(stored))) {
                    operations.add(put(token, stored == null ? entry.getValue() : stored.and(entry.getValue())));
                }
            }
            view.read(ALL, Integer.MAX_VALUE).keys().stream().map(KeyValue::key)
                    .filter(key -> TokenTable.findById(view, token(key)).isEmpty())
                    .limit((long) STORED_AT_ONCE - Math.min(STORED_AT_ONCE, operations.size()))
                    .forEach(key -> operations.add(new DeleteKeys(key).withoutPrevious()));
            if (!operations.isEmpty()) {
                Outcome.await(store.commit(new Txn(List.of(), operations, List.of())));
            }
        } catch (StoreException e) {
            log.debug("Token usage will be stored later: {}", e.getMessage());
        }
    }

    @Override
    public void forget(NamespaceName namespace) {
        seen.replaceAll((_, use) -> use.without(namespace));
    }

    /** Returns what a token was used for, empty if that is not known (yet). */
    public Optional<Use> find(TokenId token) {
        Optional<Use> stored = find(store.view(), token);
        Use here = seen.get(token);
        return here == null ? stored : Optional.of(stored.map(here::and).orElse(here));
    }

    /** Returns the operations that take a namespace out of the stored records. */
    static List<Operation> removal(ReadView view, NamespaceName namespace) {
        return view.read(ALL, Integer.MAX_VALUE).keys().stream().map(entry -> token(entry.key()))
                .flatMap(token -> find(view, token).filter(use -> use.namespaces.contains(namespace))
                        .map(use -> put(token, use.without(namespace))).stream())
                .toList();
    }

    private static Optional<Use> find(ReadView view, TokenId token) {
        return view.find(key(token)).map(entry -> {
            ValueReader reader = new ValueReader(entry.value(), VERSION);
            Use use = new Use(reader.instant("last"), reader.text("address"), reader.choice("role", Role.class),
                    reader.flag("everywhere"), reader.texts("namespaces").stream().map(NamespaceName::new)
                            .collect(Collectors.toCollection(TreeSet::new)));
            reader.end();
            return use;
        });
    }

    private static Operation put(TokenId token, Use use) {
        return new PutKey(key(token), new ValueWriter(VERSION).instant(use.last).text(use.address).choice(use.role)
                .flag(use.everywhere).texts(use.namespaces.stream().map(NamespaceName::value).toList()).toValue())
                .withoutPrevious();
    }

    private static Key key(TokenId token) {
        return Key.of(PREFIX + token.value());
    }

    private static TokenId token(Key key) {
        return new TokenId(key.utf8().substring(PREFIX.length()));
    }
}
