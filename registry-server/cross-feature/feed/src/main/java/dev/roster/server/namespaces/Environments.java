package dev.roster.server.namespaces;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.environment.Content;
import dev.roster.server.environment.Environment;
import dev.roster.server.environment.Environment.Extra;
import dev.roster.server.environment.UsualNames;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceAccess;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, creates and changes environments. Thread-safe; writes block on the store. */
public final class Environments {
    /** Limit (Environments): Longest time to the expiry of an environment. */
    static final Duration MAX_TTL = Duration.ofDays(366);
    /** Limit (Environments): Highest {@code order} of an environment. */
    static final int MAX_ORDER = 1000;

    private final Store store;
    private final Namespaces namespaces;
    private final EnvironmentDeletions deletions;
    private final InstantSource clock;

    public Environments(Store store, Namespaces namespaces, EnvironmentDeletions deletions, InstantSource clock) {
        this.store = store;
        this.namespaces = namespaces;
        this.deletions = deletions;
        this.clock = clock;
    }

    /**
     * Returns the environments in which the caller may read something, in their order.
     *
     * @param withDeleted whether to add those that the caller could undelete
     */
    public List<Environment> list(Caller caller, boolean withDeleted) {
        ReadView view = store.view();
        Stream<Environment> deleted = (withDeleted ? Environment.all(view) : List.<Environment>of()).stream()
                .filter(one -> one.isRestorable() && caller.withDeleted().may(Role.ADMIN, AccessScope.of(one.name())));
        return Stream.concat(namespaces.list(caller).names().stream().map(name -> orSuggested(view, name))
                .filter(one -> one.deleted() == null), deleted)
                .sorted(Comparator.comparingInt(Environment::order).thenComparing(Environment::name)).toList();
    }

    /** Returns an environment that is in use. */
    public Environment get(Caller caller, NamespaceName name) {
        caller.requireSomewhere(Role.READER, name, null);
        return find(store.view(), name).orElseThrow(() -> notFound(name));
    }

    /** Returns the record of an environment, or what stands in for it during an upgrade. Checks no access. */
    public static Optional<Environment> find(ReadView view, NamespaceName name) {
        return Environment.find(view, name).or(() -> Optional.of(name)
                .filter(_ -> name.equals(NamespaceName.DEFAULT) || Content.exists(view, name))
                .map(_ -> orSuggested(view, name)));
    }

    /** Returns the record for a first write. A pipeline that writes to a preview named after a branch must not create production. */
    public static Environment firstRecord(NamespaceName name, Instant now, @Nullable Caller writer) {
        return writer != null && writer.rights().hasPatterns() && !writer.may(Role.EDITOR, AccessScope.EVERYWHERE)
                ? new Environment(name, 0, false, null, Set.of(), now, writer.name(), null)
                : Environment.suggested(name, now, writer == null ? null : writer.name());
    }

    private static Environment orSuggested(ReadView view, NamespaceName name) {
        return Environment.find(view, name).orElseGet(() -> Environment.suggested(name, Instant.EPOCH, null));
    }

    static ProblemException notFound(NamespaceName name) {
        return new ProblemException(
                ProblemReport.of(ProblemKind.ENVIRONMENT_NOT_FOUND, "There is no environment " + name));
    }

    /** An environment after a change, and whether the change has created it. */
    public record Saved(Environment environment, boolean created) {}

    /** Creates an environment, or changes its settings. Creating removes what is left of a deleted one of that name. */
    public Saved put(Caller caller, NamespaceName name, EnvironmentSettings settings) {
        return put(caller, name, settings, clock.instant());
    }

    /** Returns the record that {@link #put} would write, and rejects settings as it would. Asks for no confirmation. */
    public Environment check(Caller caller, NamespaceName name, EnvironmentSettings settings, Instant now) {
        caller.require(Role.ADMIN, AccessScope.of(name));
        return changed(caller, find(store.view(), name).filter(one -> one.deleted() == null).orElse(null), name,
                settings, now);
    }

    /** Does the same, with a TTL that counts from a given time. */
    public Saved put(Caller caller, NamespaceName name, EnvironmentSettings settings, Instant now) {
        Caller admin = caller.withDeleted();
        admin.require(Role.ADMIN, AccessScope.of(name));
        return OptimisticChange.byThePresent(store, view -> {
            Environment before = find(view, name).orElse(null);
            boolean creates = before == null || before.deleted() != null;
            Environment next = changed(admin, creates ? null : before, name, settings, now);
            if (before != null && !creates && before.expiresAt() == null && next.expiresAt() != null) {
                // An expiry asks no more, so setting the first one is the decision to delete.
                Deletions.require(deletions.describeExpiry(view, before, next.expiresAt()).stream().toList());
            }
            if (before != null && before.isRestorable()) {
                if (before.expiresAt() == null) {
                    Deletions.require(List.of(new Deletion(name.value(), List.of("what is left of environment " + name),
                            List.of(), List.of(), "the deleted environment of this name could still be undeleted",
                            null)));
                }
                deletions.removeData(view, before);
                return Optional.<Saved>empty();
            }
            AuditContext.note("environment " + name, describe(creates ? null : before), describe(next));
            // What the server has noted about a deleted one in the meantime must not show in the new one.
            List<Operation> operations = new ArrayList<>(
                    before != null && creates ? EnvironmentDeletions.removalOfKeys(view, name) : List.of());
            operations.addAll(List.of(next.put(), NamespaceAccess.change()));
            return Optional.of(new Saved(next, creates)).filter(_ -> Outcome
                    .await(store.commit(new Txn(List.of(Environment.unchanged(view, name)), operations, List.of())))
                    .succeeded());
        }).orElseThrow(() -> contended(name));
    }

    public static ProblemException contended(NamespaceName name) {
        return new ProblemException(
                ProblemReport.of(ProblemKind.CONFLICT,
                        "Environment " + name + " is being changed concurrently. Try again"));
    }

    private Environment changed(Caller caller, @Nullable Environment before, NamespaceName name,
            EnvironmentSettings settings, Instant now) {
        Environment base = before == null ? Environment.suggested(name, now, caller.name()) : before;
        boolean global = caller.may(Role.ADMIN, AccessScope.EVERYWHERE);
        // A preview may be named after a branch such as fix-prod-login.
        boolean wasProduction = base.production() && (before != null || (global && settings.ttl() == null));
        boolean production = Objects.requireNonNullElse(settings.production(), wasProduction);
        if (production != wasProduction) {
            caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        }
        int order = Objects.requireNonNullElse(settings.order(),
                before == null && production != base.production()
                        ? (production ? UsualNames.PRODUCTION : 0)
                        : base.order());
        InvalidArgumentException.checkRange("order", order, 0, MAX_ORDER);
        Duration ttl = settings.ttl();
        if (ttl != null && (ttl.isNegative() || ttl.compareTo(MAX_TTL) > 0)) {
            throw new InvalidArgumentException("ttl", ttl, "at most 366 days (P366D), or zero for no expiry");
        }
        Instant expiresAt = ttl == null ? base.expiresAt() : ttl.isZero() ? null : now.plus(ttl);
        if (expiresAt != null && (production || name.equals(NamespaceName.DEFAULT))) {
            throw new InvalidArgumentException("ttl", ttl,
                    "zero, since " + (production ? "a production environment" : "the default environment")
                            + " cannot expire");
        }
        Set<Extra> mayTake = settings.copiesMayTake() == null ? base.copiesMayTake() : extras(settings.copiesMayTake());
        mayTake.stream().filter(extra -> !base.copiesMayTake().contains(extra))
                .forEach(extra -> requireMayAllow(caller, name, extra));
        return new Environment(name, order, production, expiresAt, mayTake, base.createdAt(), base.createdBy(), null);
    }

    /** Requires that a caller may let copies of an environment take something. */
    public static void requireMayAllow(Caller caller, NamespaceName source, Extra extra) {
        // A copy of a store or a Git source connects to another machine, which only a global admin may arrange.
        caller.require(Role.ADMIN,
                extra == Extra.SECRET_STORES || extra == Extra.GIT ? AccessScope.EVERYWHERE : AccessScope.of(source));
        if (extra == Extra.SECRETS) {
            caller.requireShareSecrets(source);
        }
    }

    public static Set<Extra> extras(List<dev.roster.api.environment.Environment.Extra> given) {
        return given.stream().map(one -> Extra.valueOf(one.name())).collect(Collectors.toSet());
    }

    private static String describe(@Nullable Environment environment) {
        return environment == null
                ? "none"
                : "order " + environment.order() + (environment.production() ? ", production" : "")
                        + (environment.expiresAt() == null ? "" : ", expires " + environment.expiresAt())
                        + (environment.copiesMayTake().isEmpty()
                                ? ""
                                : ", copies may take " + new TreeSet<>(environment.copiesMayTake()));
    }
}
