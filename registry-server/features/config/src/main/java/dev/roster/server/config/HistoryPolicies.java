package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.RulesMismatchException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * History retention policies of namespaces. Old versions are pruned when an item gets its next version. Thread-safe;
 * writes block on the store.
 */
public final class HistoryPolicies {
    private static final int VERSION = 1;

    private final Store store;

    public HistoryPolicies(Store store) {
        this.store = store;
    }

    /** Returns the policy of a namespace from the local replica. */
    public HistoryPolicy get(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return read(store.view(), namespace);
    }

    /**
     * Sets the policy of a namespace.
     *
     * @param expectedNumber number of the policy that the caller has seen
     * @param policy the new policy; its number is ignored
     * @throws RulesMismatchException if the current policy has another number
     */
    public HistoryPolicy set(Caller caller, NamespaceName namespace, long expectedNumber, HistoryPolicy policy) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        Key key = ConfigKeys.historyPolicy(namespace);
        ReadView view = Outcome.await(store.linearizableView());
        Optional<KeyValue> stored = view.find(key);
        long number = stored.map(HistoryPolicies::read).orElse(HistoryPolicy.DEFAULT).number();
        HistoryPolicy next = new HistoryPolicy(policy.maxVersions(), policy.maxAge(),
                Numbers.after(view, expectedNumber));
        Compare unchanged = Compare.unchanged(key, stored.orElse(null));
        PutKey put = new PutKey(key, new ValueWriter(VERSION).number(next.maxVersions())
                .optionalDuration(next.maxAge()).number(next.number()).toValue());
        AuditContext.note("history policy of " + namespace,
                describe(stored.map(HistoryPolicies::read).orElse(HistoryPolicy.DEFAULT)), describe(next));
        if (number != expectedNumber || !Outcome.await(store.commit(Txn.when(List.of(unchanged), put))).succeeded()) {
            throw new RulesMismatchException(namespace, read(store.view(), namespace).number());
        }
        return next;
    }

    private static String describe(HistoryPolicy policy) {
        return policy.maxVersions() + " versions"
                + (policy.maxAge() == null ? "" : ", " + policy.maxAge().toDays() + " days");
    }

    static HistoryPolicy read(ReadView view, NamespaceName namespace) {
        return view.find(ConfigKeys.historyPolicy(namespace)).map(HistoryPolicies::read).orElse(HistoryPolicy.DEFAULT);
    }

    private static HistoryPolicy read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        HistoryPolicy policy = new HistoryPolicy((int) reader.number("maxVersions"), reader.optionalDuration("maxAge"),
                reader.number("number"));
        reader.end();
        return policy;
    }

    /**
     * How much history a namespace keeps of each item.
     *
     * @param maxVersions most versions, deletions included, {@value #MIN_VERSIONS} to {@value #MAX_VERSIONS}
     * @param maxAge older versions are pruned, except the last two; 1 to 3,650 days, null for no age limit
     * @param number 0 for the default policy, incremented on each update
     */
    public record HistoryPolicy(int maxVersions, @Nullable Duration maxAge, long number) {

        /**
         * Limit (Configuration): Versions of an item that are always kept.
         *
         * <p>The current version and one to roll back to.
         */
        public static final int MIN_VERSIONS = 2;

        /**
         * Limit (Configuration): Highest {@code maxVersions} of a history policy.
         *
         * <p>Upper bound of {@code maxVersions}, because the documents are kept in memory.
         */
        public static final int MAX_VERSIONS = 1000;

        /** Limit (Configuration): Longest {@code maxAge} of a history policy. */
        static final Duration MAX_AGE = Duration.ofDays(3650);

        /** Limit (Configuration): Shortest {@code maxAge} of a history policy. */
        private static final Duration MIN_AGE = Duration.ofDays(1);

        /** The policy of a namespace that sets none. */
        public static final HistoryPolicy DEFAULT = new HistoryPolicy(ConfigReleases.MAX_HISTORY, null, 0);

        /** Rejects values out of range with {@link InvalidArgumentException}. */
        public HistoryPolicy {
            if (maxVersions < MIN_VERSIONS || maxVersions > MAX_VERSIONS) {
                throw new InvalidArgumentException("maxVersions", maxVersions, MIN_VERSIONS + " to " + MAX_VERSIONS);
            }
            if (maxAge != null && (maxAge.compareTo(MIN_AGE) < 0 || maxAge.compareTo(MAX_AGE) > 0)) {
                throw new InvalidArgumentException("maxAge", maxAge, MIN_AGE + " to " + MAX_AGE);
            }
        }
    }
}
