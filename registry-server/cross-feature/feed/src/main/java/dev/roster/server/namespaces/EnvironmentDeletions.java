package dev.roster.server.namespaces;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.backup.KeyKinds;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.environment.Content;
import dev.roster.server.environment.Environment;
import dev.roster.server.environment.Environment.Deleted;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceAccess;
import dev.roster.server.security.Role;
import dev.roster.server.security.Token;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Deletes environments and brings them back. A deletion only marks the record, which takes every right on the environment away,
 * and ends its tokens and running instances. The data is removed later. Thread-safe; methods block on the store.
 */
public final class EnvironmentDeletions {
    /** Limit (Environments): Longest time for which an environment with an expiry can be undeleted. */
    static final Duration PREVIEW_RESTORABLE = Duration.ofDays(1);
    /** Limit (Environments): Time after the last request for a deleted environment for which a write cannot create it again. */
    private static final Duration RESERVATION = Duration.ofDays(1);
    /** An operation may be a transaction of two. */
    private static final int OPERATIONS_AT_ONCE = 400;

    private final Store store;
    private final Deletions rule;
    private final ConfigReleases releases;
    private final InstantSource clock;

    public EnvironmentDeletions(Store store, Deletions rule, ConfigReleases releases, InstantSource clock) {
        this.releases = releases;
        this.store = store;
        this.rule = rule;
        this.clock = clock;
    }

    /** Returns what {@link #delete} would remove, and what depends on it. */
    public Deletion preview(Caller caller, NamespaceName name, boolean purge) {
        ReadView view = Outcome.await(store.linearizableView());
        return describe(view, deletable(view, caller, name, purge), purge);
    }

    /**
     * Deletes an environment, and returns what went.
     *
     * @param purge whether to remove its data at once; also for one that is already deleted
     */
    public Deletion delete(Caller caller, NamespaceName name, boolean purge) {
        Deletion done = OptimisticChange.byThePresent(store, view -> {
            Environment environment = deletable(view, caller, name, purge);
            Deletion deletion = describe(view, environment, purge);
            Deletions.require(List.of(deletion));
            return Optional.of(deletion)
                    .filter(_ -> environment.deleted() != null || mark(view, environment, caller.name()));
        }).orElseThrow(() -> Environments.contended(name));
        if (purge) {
            ReadView view = Outcome.await(store.linearizableView());
            Environment.find(view, name).filter(Environment::isRestorable).ifPresent(found -> removeData(view, found));
        }
        return done;
    }

    private static Environment deletable(ReadView view, Caller caller, NamespaceName name, boolean purge) {
        (purge ? caller.withDeleted() : caller).require(Role.ADMIN, AccessScope.of(name));
        if (name.equals(NamespaceName.DEFAULT)) {
            throw new InvalidArgumentException("environment", name, "another one, since this one always exists");
        }
        Environment environment = Environments.find(view, name)
                .or(() -> Optional.of(Environment.suggested(name, Instant.EPOCH, null))
                        .filter(_ -> !removalOfKeys(view, name).isEmpty()))
                .filter(found -> found.deleted() == null || found.isRestorable())
                .orElseThrow(() -> Environments.notFound(name));
        if (environment.production()) {
            caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        }
        return environment;
    }

    Deletion describe(ReadView view, Environment environment, boolean purge) {
        NamespaceName name = environment.name();
        NamespaceAccess access = new NamespaceAccess(view, name);
        List<Token> tokens = access.tokens();
        List<String> instances = RegistryView.withUnhealthy(view).instances(name, _ -> true, Integer.MAX_VALUE).stream()
                .map(instance -> instance.key().service().name() + "/" + instance.key().id()).toList();
        List<String> dependents = environment.deleted() != null
                ? List.of()
                : Stream.concat(instances.stream(),
                        new ConfigView(view).itemKeys(name, null, _ -> true, Integer.MAX_VALUE).stream()
                                .flatMap(item -> releases.deletion(item).instances().stream()))
                        .distinct().toList();
        List<String> removes = Stream.of(Stream.of("environment " + name + " with its settings, history and grants"),
                some(count(view, "config/head/", name), "item"),
                some(count(view, "config/own-secret/", name), "secret"),
                some(access.applications().size(), "application"), some(tokens.size(), "token"),
                some(instances.size(), "instance"), some(count(view, "kv/", name), "stored key"))
                .flatMap(lines -> lines).toList();
        String reason = environment.production()
                ? "it is a production environment"
                : purge && environment.expiresAt() == null ? "it cannot be undeleted" : null;
        return new Deletion(name.value(), removes, dependents, rule.recentlyUsed(tokens), reason,
                purge ? null : restorableUntil(environment));
    }

    /** Returns the confirmation that a first expiry needs, if the environment is in use. Checks no access. */
    public Optional<Deletion> describeExpiry(ReadView view, Environment environment, Instant at) {
        return Optional.of(describe(view, environment, false)).filter(Deletion::needsConfirmation)
                .map(now -> Deletions.question(now.name(), "the environment stays until "
                        + at.truncatedTo(ChronoUnit.SECONDS) + ", and is then deleted without asking again; "
                        + now.describeDependents()));
    }

    private static long count(ReadView view, String prefix, NamespaceName name) {
        return view.count(KeyRange.prefix(prefix + name + '/'));
    }

    private static Stream<String> some(long count, String noun) {
        return count == 0 ? Stream.empty() : Stream.of(count + " " + noun + (count == 1 ? "" : "s"));
    }

    private Instant restorableUntil(Environment environment) {
        return clock.instant()
                .plus(environment.expiresAt() == null ? rule.restorableFor() : atMostRestorable(PREVIEW_RESTORABLE));
    }

    Duration reservation() {
        return atMostRestorable(RESERVATION);
    }

    private Duration atMostRestorable(Duration time) {
        return Collections.min(List.of(time, rule.restorableFor()));
    }

    /** Marks an environment as deleted; returns false if its record has changed since the view. */
    boolean mark(ReadView view, Environment environment, String by) {
        NamespaceName name = environment.name();
        Instant until = restorableUntil(environment);
        AuditContext.note("environment " + name, "in use", "deleted");
        if (!commit(view, name, List.of(environment.with(new Deleted(clock.instant(), by, until, until)).put(),
                NamespaceAccess.change()))) {
            return false;
        }
        endTokensAndInstances(Outcome.await(store.linearizableView()), name);
        return true;
    }

    /** Instances that were left to expire would look like a mass failure. */
    private boolean endTokensAndInstances(ReadView view, NamespaceName name) {
        List<Operation> operations = new ArrayList<>(new NamespaceAccess(view, name).revocation());
        KeyKinds.ofNamespaces().stream().filter(prefix -> prefix.utf8().startsWith("registry"))
                .flatMap(prefix -> view.read(KeyRange.prefix(prefix.utf8() + name + '/'), Integer.MAX_VALUE).keys()
                        .stream())
                .filter(stored -> !stored.lease().equals(LeaseId.NONE))
                .forEach(stored -> operations.add(new DeleteKeys(stored.key()).withoutPrevious()));
        return AuditContext.outside(() -> commit(view, name, operations));
    }

    /** Brings a deleted environment back, without its tokens. An expiry starts again, with at least a day left. */
    public Environment undelete(Caller caller, NamespaceName name) {
        caller.withDeleted().require(Role.ADMIN, AccessScope.of(name));
        return OptimisticChange.byThePresent(store, view -> {
            Environment found = Environments.find(view, name).filter(one -> one.deleted() == null || one.isRestorable())
                    .orElseThrow(() -> Environments.notFound(name));
            if (found.deleted() == null) {
                return Optional.of(found);
            }
            Instant expiresAt = found.expiresAt() == null
                    ? null
                    : Collections.max(List.of(found.expiresAt(), clock.instant().plus(PREVIEW_RESTORABLE)));
            Environment back = new Environment(name, found.order(), found.production(), expiresAt,
                    found.copiesMayTake(),
                    found.createdAt(), found.createdBy(), null);
            AuditContext.note("environment " + name, "deleted", "in use");
            // The member that deleted it may have crashed before it had revoked all tokens.
            return Optional.of(back).filter(_ -> endTokensAndInstances(view, name)
                    && commit(view, name, List.of(back.put(), NamespaceAccess.change())));
        }).orElseThrow(() -> Environments.contended(name));
    }

    /** Removes the data of a deleted environment, unless its record has changed. Can be repeated. */
    void removeData(ReadView view, Environment environment) {
        NamespaceName name = environment.name();
        Deleted deleted = Objects.requireNonNull(environment.deleted());
        // The data and the promise to bring it back go in one transaction, the last.
        List<Operation> last = new ArrayList<>(removalOfKeys(view, name));
        last.add(environment.with(new Deleted(deleted.at(), deleted.by(), null, deleted.reservedUntil())).put());
        var _ = AuditContext.outside(
                () -> commit(view, name, new NamespaceAccess(view, name).removal()) && commit(view, name, last));
    }

    /** Returns the deletions of all keys that begin with a namespace, those of access apart. */
    static List<Operation> removalOfKeys(ReadView view, NamespaceName name) {
        return KeyKinds.ofNamespaces().stream().flatMap(prefix -> Content.ranges(prefix, name))
                .filter(range -> !view.read(range, 1).keys().isEmpty())
                .<Operation>map(range -> new DeleteKeys(range).withoutPrevious()).toList();
    }

    /** Commits operations in steps, each only if the record is as in a view. */
    boolean commit(ReadView view, NamespaceName name, List<Operation> operations) {
        return commit(store, Environment.unchanged(view, name), operations);
    }

    /** Commits any number of operations in steps, each only if a condition holds. */
    public static boolean commit(Store store, Compare condition, List<Operation> operations) {
        return operations.stream().gather(Gatherers.windowFixed(OPERATIONS_AT_ONCE))
                .allMatch(
                        step -> Outcome.await(store.commit(new Txn(List.of(condition), step, List.of()))).succeeded());
    }
}
