package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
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
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Optional;

/** The review rules and rollout policies of namespaces. Thread-safe; writes block on the store. */
public final class NamespaceRules {
    private static final int VERSION = 1;

    private final Store store;

    public NamespaceRules(Store store) {
        this.store = store;
    }

    /** Returns the rules of a namespace from the local replica. */
    public ReviewRules get(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return read(store.view(), namespace);
    }

    /**
     * Sets the rules of a namespace. They hold for what is published or approved from then on.
     *
     * @param expectedNumber number of the rules that the caller has seen
     * @param rules the new rules; their number is ignored
     * @throws RulesMismatchException if the current rules have another number
     */
    public ReviewRules set(Caller caller, NamespaceName namespace, long expectedNumber, ReviewRules rules) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        Key key = ConfigKeys.rules(namespace);
        ReadView view = Outcome.await(store.linearizableView());
        Optional<KeyValue> source = view.find(GitMark.of(namespace));
        if (rules.reviewRequired() && source.isPresent()) {
            throw new FollowsGitException(namespace, "have changes reviewed there, by protecting the branch");
        }
        Optional<KeyValue> stored = view.find(key);
        long number = stored.map(NamespaceRules::read).orElse(ReviewRules.DEFAULT).number();
        if (number != expectedNumber) {
            throw new RulesMismatchException(namespace, number);
        }
        ReviewRules next = new ReviewRules(rules.reviewRequired(), rules.approvals(), rules.ownApproval(),
                Numbers.after(view, number));
        AuditContext.note("publish rules of " + namespace, describe(stored.map(NamespaceRules::read)
                .orElse(ReviewRules.DEFAULT)), describe(next));
        boolean done = Outcome.await(store.commit(
                Txn.when(List.of(unchanged(key, stored), unchanged(GitMark.of(namespace), source)),
                        new PutKey(key, write(next)))))
                .succeeded();
        if (!done) {
            throw new RulesMismatchException(namespace, read(store.view(), namespace).number());
        }
        return next;
    }

    /** Returns the rollout policy of a namespace from the local replica. */
    public RolloutPolicy rolloutPolicy(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return RolloutPolicy.of(store.view(), namespace);
    }

    /**
     * Sets the rollout policy of a namespace. It also applies to the rollouts that are running.
     *
     * @throws RulesMismatchException if the current policy has another number
     */
    public RolloutPolicy set(Caller caller, NamespaceName namespace, long expectedNumber, RolloutPolicy policy) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        Key key = RolloutPolicy.key(namespace);
        ReadView view = Outcome.await(store.linearizableView());
        RolloutPolicy current = RolloutPolicy.of(view, namespace);
        RolloutPolicy next = policy.numbered(Numbers.after(view, expectedNumber));
        AuditContext.note("rollout policy of " + namespace, current.describe(), next.describe());
        if (current.number() != expectedNumber || !Outcome
                .await(store.commit(Txn.when(List.of(unchanged(key, view.find(key))), new PutKey(key, next.write()))))
                .succeeded()) {
            throw new RulesMismatchException(namespace, RolloutPolicy.of(store.view(), namespace).number());
        }
        return next;
    }

    private static String describe(ReviewRules rules) {
        return "number " + rules.number() + ", review " + rules.reviewRequired() + ", approvals " + rules.approvals()
                + ", own approval " + rules.ownApproval();
    }

    /** Returns the rules of a namespace at a revision. */
    public static ReviewRules read(ReadView view, NamespaceName namespace) {
        return view.find(ConfigKeys.rules(namespace)).map(NamespaceRules::read).orElse(ReviewRules.DEFAULT);
    }

    /**
     * Checks that a namespace may be changed without a change set.
     *
     * @throws ReviewRequiredException if it requires review
     */
    public static void requireNoReview(ReadView view, NamespaceName namespace) {
        if (read(view, namespace).reviewRequired()) {
            throw new ReviewRequiredException(namespace);
        }
    }

    /** Returns the compare that holds while a namespace's rules are unchanged. */
    public static Compare unchanged(ReadView view, NamespaceName namespace) {
        Key key = ConfigKeys.rules(namespace);
        return unchanged(key, view.find(key));
    }

    private static Compare unchanged(Key key, Optional<KeyValue> seen) {
        return Compare.unchanged(key, seen.orElse(null));
    }

    static Value write(ReviewRules rules) {
        return new ValueWriter(VERSION).flag(rules.reviewRequired()).number(rules.approvals()).flag(rules.ownApproval())
                .number(rules.number()).toValue();
    }

    static ReviewRules read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        ReviewRules rules = new ReviewRules(reader.flag("reviewRequired"), (int) reader.number("approvals"),
                reader.flag("ownApproval"), reader.number("number"));
        reader.end();
        return rules;
    }

    /**
     * The review requirements of a namespace.
     *
     * @param reviewRequired whether changes are only published from a change set that was approved
     * @param approvals how many approvals a change set needs when it is reviewed, 1 to {@value #MAX_APPROVALS}
     * @param ownApproval whether a change set's authors may approve it
     * @param number 0 for the default rules, incremented on each update
     */
    public record ReviewRules(boolean reviewRequired, int approvals, boolean ownApproval, long number) {

        public static final int MAX_APPROVALS = 5;

        /** The rules of a namespace that sets none. */
        public static final ReviewRules DEFAULT = new ReviewRules(false, 1, false, 0);

        /** Rejects a number of approvals out of range with {@link InvalidArgumentException}. */
        public ReviewRules {
            if (approvals < 1 || approvals > MAX_APPROVALS) {
                throw new InvalidArgumentException("approvals", approvals, "1 to " + MAX_APPROVALS);
            }
        }
    }
}
