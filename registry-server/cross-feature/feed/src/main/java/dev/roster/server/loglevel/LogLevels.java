package dev.roster.server.loglevel;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelReportRequest;
import dev.roster.api.logging.LogLevelReportRequest.LevelStateRequest;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.api.logging.ServiceLogLevel;
import dev.roster.api.logging.ServiceLogLevels;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sets, ends and lists the temporary log levels of services and instances. Thread-safe; writes block on the store.
 *
 * <p>The instance ends a level by its own clock. The record only says what was requested and what the instance has
 * confirmed.
 */
public final class LogLevels {
    /**
     * Limit (Service discovery): Temporary log levels of an instance, and of a service.
     *
     * <p>As many again may be ending.
     */
    static final int MAX_LEVELS = 10;

    /**
     * Limit (Service discovery): Instances and services with their own temporary log levels in a namespace.
     *
     * <p>Concurrent requests can exceed them by their number.
     */
    static final int MAX_INSTANCES_PER_NAMESPACE = 200;
    /** Limit (Service discovery): Instances and services with their own temporary log levels in the cluster. */
    static final int MAX_INSTANCES = 2000;

    /** Limit (Service discovery): Instances in the cluster whose confirmation of a service's log level is stored. */
    private static final int MAX_CONFIRMING = 20_000;

    private static final String ROOT = LevelView.ROOT;
    private static final Key PREFIX = Key.of(ROOT);

    private final Store store;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** @param random generates the ids of levels and leases; must not repeat across members or restarts */
    public LogLevels(Store store, InstantSource clock, RandomGenerator random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /** Returns the ranges in which changes of an instance's levels appear. */
    public static List<KeyRange> ranges(InstanceKey instance) {
        return List.of(KeyRange.of(LevelView.key(instance)), KeyRange.of(LevelView.key(instance.service())));
    }

    /** Returns whether a key holds the levels of any instance. */
    public static boolean isKey(Key key) {
        return key.startsWith(PREFIX);
    }

    /** Returns whether a caller may receive an instance's levels: it needs the right to register that instance. */
    public static boolean mayReceive(Caller caller, InstanceKey instance) {
        return caller.may(Role.APPLICATION, instance.service().place());
    }

    /** Lists the levels of an instance for an operator, from the local replica. */
    public InstanceLogLevels list(Caller caller, InstanceKey instance) {
        caller.require(Role.EDITOR, instance.service().place());
        return present().show(instance);
    }

    /** Lists the levels of a service and its instances for an operator, from the local replica. */
    public ServiceLogLevels list(Caller caller, ServiceKey service) {
        caller.require(Role.EDITOR, service.place());
        LevelView levels = present();
        return new ServiceLogLevels(levels.view().revision().value(),
                !Caller.isApplication(caller.name()) && !lacksAdmin(levels.view(), caller, service.namespace()),
                levels.instances(service).size(),
                levels.accepting(service).stream().map(one -> one.id().value()).toList(), levels.show(service));
    }

    /** Returns the levels of those services of a namespace that are wanted and that the caller edits, by service. */
    public Stream<ServiceLogLevel> in(Caller caller, NamespaceName namespace, Predicate<String> wanted) {
        LevelView levels = present();
        return levels.keys(ROOT + namespace + '/').map(LevelView::serviceOf).distinct()
                .filter(service -> wanted.test(service.name().value()) && caller.may(Role.EDITOR, service.place()))
                .flatMap(service -> levels.show(service).stream());
    }

    /** Lists the levels for the instance itself, from the local replica. Never blocks. */
    public InstanceLogLevels receive(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        return present().show(instance);
    }

    /** Sets a level on one instance. It replaces an earlier one of the same logger there. */
    public InstanceLogLevels set(Caller caller, InstanceKey instance, LogLevelRequest sent) {
        requireOperator(caller, instance.service());
        RequestedLevel request = RequestedLevel.of(sent);
        String id = HexFormat.of().toHexDigits(random.nextLong());
        change("instance " + instance, levels -> {
            requireAdmin(levels.view(), caller, instance.service().namespace());
            requireSupport(levels, instance);
            List<StoredLevel> before = levels.of(instance);
            AuditContext.note("logger " + request.logger(), describe(before, request.logger()), request.toString());
            return tryToAdd(levels, LevelView.key(instance), "Instance " + instance, ending(before, request.logger()),
                    new StoredLevel(id, request, levels.now(), caller.name(), LogLevelState.PENDING, null, null));
        });
        return present().show(instance);
    }

    /** Sets a level on all instances, also on those that start while it lasts. It replaces all earlier ones of the logger. */
    public ServiceLogLevels set(Caller caller, ServiceKey service, LogLevelRequest sent) {
        requireOperator(caller, service);
        RequestedLevel request = RequestedLevel.of(sent);
        String id = StoredLevel.SHARED + HexFormat.of().toHexDigits(random.nextLong());
        change("service " + service, levels -> {
            requireAdmin(levels.view(), caller, service.namespace());
            if (!levels.instances(service).isEmpty() && levels.accepting(service).isEmpty()) {
                throw conflict("No instance of " + service + " accepts temporary log levels."
                        + " They need a current Roster starter, without roster.log-levels.enabled=false");
            }
            List<StoredLevel> before = levels.at(LevelView.key(service));
            AuditContext.note("logger " + request.logger(), describe(before, request.logger()), request.toString());
            return tryToAdd(levels, LevelView.key(service), "Service " + service, without(before, request.logger()),
                    new StoredLevel(id, request, levels.now(), caller.name(), LogLevelState.PENDING, null, null));
        });
        return list(caller, service);
    }

    /** Ends the level of a logger early; does nothing if there is none. Needs no admin, even where review is required. */
    public InstanceLogLevels end(Caller caller, InstanceKey instance, String logger) {
        requireOperator(caller, instance.service());
        String name = RequestedLevel.logger(logger);
        change("instance " + instance, levels -> {
            List<StoredLevel> before = levels.of(instance);
            AuditContext.note("logger " + name, describe(before, name), "as configured");
            return tryToUpdate(levels, LevelView.key(instance), before, ending(before, name));
        });
        return present().show(instance);
    }

    /** Ends the level that a logger has on all instances. One that was set on a single instance later stays. */
    public ServiceLogLevels end(Caller caller, ServiceKey service, String logger) {
        requireOperator(caller, service);
        String name = RequestedLevel.logger(logger);
        change("service " + service, levels -> {
            List<StoredLevel> before = levels.at(LevelView.key(service));
            AuditContext.note("logger " + name, describe(before, name), "as configured");
            return tryToUpdate(levels, LevelView.key(service), before, without(before, name));
        });
        return list(caller, service);
    }

    /** Records what an instance has done with its levels. Writes only if that changes a state. */
    public InstanceLogLevels report(Caller caller, InstanceKey instance, LogLevelReportRequest report) {
        caller.require(Role.APPLICATION, instance.service().place());
        Map<String, LevelStateRequest> byId = byId(report);
        Key key = LevelView.key(instance);
        change("instance " + instance, levels -> {
            if (levels.view().find(key).isEmpty() && (levels.support(instance) != LogLevelSupport.ENABLED
                    || levels.view().count(KeyRange.prefix(ROOT)) >= MAX_CONFIRMING)) {
                return true;
            }
            List<StoredLevel> before = levels.of(instance);
            return tryToUpdate(levels, key, before, before.stream()
                    .flatMap(level -> reported(level, byId.get(level.id()), levels.startTime(instance)).stream())
                    .toList());
        });
        return present().show(instance);
    }

    private LevelView present() {
        return new LevelView(store.view(), clock.instant());
    }

    private static void requireOperator(Caller caller, ServiceKey service) {
        caller.require(Role.EDITOR, service.place());
        caller.requireUser("change log levels");
    }

    private void change(String owner, Predicate<LevelView> attempt) {
        var _ = OptimisticChange
                .byThePresent(store, view -> Optional.of(new LevelView(view, clock.instant())).filter(attempt))
                .orElseThrow(
                        () -> conflict("The log levels of " + owner + " are being changed concurrently. Try again"));
    }

    private boolean tryToAdd(LevelView levels, Key key, String owner, List<StoredLevel> kept, StoredLevel added) {
        NamespaceName namespace = LevelView.serviceOf(key).namespace();
        if (!levels.hasOwn(key)) {
            requireRoom(levels, ROOT + namespace + '/', MAX_INSTANCES_PER_NAMESPACE, "Namespace " + namespace);
            requireRoom(levels, ROOT, MAX_INSTANCES, "The cluster");
        }
        List<StoredLevel> all = Stream.concat(kept.stream(), Stream.of(added)).toList();
        requireRoom(owner, all.stream().filter(level -> level.isShared() == added.isShared()).toList());
        return tryToLease(levels, key, all, NamespaceRules.unchanged(levels.view(), namespace));
    }

    /** Writes levels under a new lease, which lasts as long as the longest of them. */
    private boolean tryToLease(LevelView levels, Key key, List<StoredLevel> all, Compare... conditions) {
        Duration longest = Collections.max(all.stream().map(level -> level.remaining(levels.now())).toList());
        LeaseId lease = Outcome.await(store.grant(longest.plusSeconds(1), random::nextLong)).id();
        boolean done = Outcome.await(store.commit(Txn.when(
                Stream.concat(Stream.of(Compare.unchanged(levels.view(), key)), Stream.of(conditions)).toList(),
                new PutKey(key, StoredLevel.write(all), lease).withoutPrevious()))).succeeded();
        if (done) {
            levels.view().find(key).ifPresent(replaced -> revoke(replaced.lease()));
        } else {
            revoke(lease);
        }
        return done;
    }

    private boolean tryToUpdate(LevelView levels, Key key, List<StoredLevel> before, List<StoredLevel> after) {
        if (after.equals(before)) {
            return true;
        }
        List<StoredLevel> leased = levels.at(key);
        if (!after.stream().allMatch(level -> LevelView.contains(leased, level))) {
            return tryToLease(levels, key, after);
        }
        Operation write = after.isEmpty()
                ? new DeleteKeys(key).withoutPrevious()
                : UpdateKey.keepingLease(key, StoredLevel.write(after)).withoutPrevious();
        boolean done = Outcome.await(store.commit(Txn.when(List.of(Compare.unchanged(levels.view(), key)), write)))
                .succeeded();
        if (done && after.isEmpty()) {
            revoke(levels.view().find(key).orElseThrow().lease());
        }
        return done;
    }

    /** Frees a lease without keys. If that fails, it expires. */
    private void revoke(LeaseId lease) {
        var _ = store.revoke(new RevokeLeases(List.of(lease)));
    }

    private static List<StoredLevel> ending(List<StoredLevel> levels, String logger) {
        return levels.stream()
                .flatMap(level -> level.logger().equals(logger) ? level.ending().stream() : Stream.of(level)).toList();
    }

    private static List<StoredLevel> without(List<StoredLevel> levels, String logger) {
        return levels.stream().filter(level -> !level.logger().equals(logger)).toList();
    }

    /** A delayed report must not revive a level that is ending. */
    private static Optional<StoredLevel> reported(StoredLevel level, @Nullable LevelStateRequest entry,
            @Nullable String startTime) {
        if (entry == null || level.state() == LogLevelState.ENDED) {
            return Optional.of(level);
        }
        boolean ending = level.state() == LogLevelState.ENDING;
        if (entry.state() == LogLevelState.ACTIVE) {
            return Optional.of(ending ? level : level.confirmedBy(startTime));
        }
        return ending || entry.state() == LogLevelState.ENDED
                ? level.ended()
                : Optional.of(level.with(LogLevelState.FAILED,
                        RequestedLevel.error(Objects.requireNonNullElse(entry.error(), ""))));
    }

    private static Map<String, LevelStateRequest> byId(LogLevelReportRequest report) {
        List<LevelStateRequest> entries = report.levels();
        if (entries == null || entries.size() > LogLevelReportRequest.MAX_ENTRIES) {
            throw new InvalidArgumentException("levels", entries == null ? null : entries.size() + " entries",
                    "a list of at most " + LogLevelReportRequest.MAX_ENTRIES + " entries");
        }
        Map<String, LevelStateRequest> byId = new HashMap<>();
        for (LevelStateRequest entry : entries) {
            String id = entry.id();
            LogLevelState state = entry.state();
            if (id == null) {
                throw new InvalidArgumentException("levels.id", null, "the id of a level");
            }
            if (state == null || state == LogLevelState.PENDING || state == LogLevelState.ENDING) {
                throw new InvalidArgumentException("levels.state",
                        state == null ? null : state.name().toLowerCase(Locale.ROOT), "active, failed or ended");
            }
            byId.put(id, entry);
        }
        return byId;
    }

    private static boolean lacksAdmin(ReadView view, Caller caller, NamespaceName namespace) {
        return NamespaceRules.read(view, namespace).reviewRequired()
                && !caller.may(Role.ADMIN, AccessScope.of(namespace));
    }

    private static void requireAdmin(ReadView view, Caller caller, NamespaceName namespace) {
        if (!lacksAdmin(view, caller, namespace)) {
            return;
        }
        try {
            caller.require(Role.ADMIN, AccessScope.of(namespace));
        } catch (ForbiddenException e) {
            throw new ProblemException(ProblemReport.of(ProblemKind.FORBIDDEN, "Namespace " + namespace
                    + " requires review, so only its admins may set a log level: " + e.getMessage()));
        }
    }

    private static void requireSupport(LevelView levels, InstanceKey instance) {
        switch (levels.support(instance)) {
            case ENABLED -> {
            }
            case DISABLED -> throw conflict("Instance " + instance + " has opted out of temporary log levels with"
                    + " roster.log-levels.enabled=false. Change logging.level in its configuration instead");
            case UNSUPPORTED -> throw conflict("Instance " + instance + " does not support temporary log levels."
                    + " It needs a current Roster starter");
            case UNREGISTERED -> throw new ProblemException(
                    ProblemReport.of(ProblemKind.INSTANCE_NOT_FOUND, "Instance " + instance + " is not registered"));
        }
    }

    private static void requireRoom(LevelView levels, String prefix, int most, String owner) {
        if (levels.keys(prefix).filter(levels::hasOwn).count() >= most) {
            throw conflict(owner + " has " + most + " instances with temporary log levels, which is the limit."
                    + " End some, or wait until they end");
        }
    }

    private static void requireRoom(String owner, List<StoredLevel> levels) {
        if (levels.stream().filter(level -> level.state() != LogLevelState.ENDING).count() > MAX_LEVELS) {
            throw conflict(owner + " has " + MAX_LEVELS
                    + " temporary log levels, which is the limit. End one first");
        }
        if (levels.size() > 2 * MAX_LEVELS) {
            throw conflict(owner + " has not confirmed the end of earlier log levels."
                    + " Check that it reaches Roster, or wait until they end");
        }
    }

    private static ProblemException conflict(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, detail));
    }

    private static String describe(List<StoredLevel> levels, String logger) {
        return levels.stream()
                .filter(level -> level.logger().equals(logger) && level.state().compareTo(LogLevelState.ENDING) < 0)
                .map(level -> level.request().toString()).findFirst().orElse("as configured");
    }
}
