package dev.roster.server.loglevel;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelReportRequest;
import dev.roster.api.logging.LogLevelReportRequest.LevelStateRequest;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sets, ends and lists the temporary log levels of instances. Thread-safe; writes block on the store.
 *
 * <p>The instance ends a level by its own clock. The record only says what was requested and what the instance has
 * confirmed.
 */
public final class LogLevels {
    /**
     * Limit (Service discovery): Temporary log levels of an instance.
     *
     * <p>As many again may be ending.
     */
    static final int MAX_LEVELS = 10;

    /**
     * Limit (Service discovery): Instances with temporary log levels in a namespace.
     *
     * <p>Concurrent requests can exceed them by their number.
     */
    static final int MAX_INSTANCES_PER_NAMESPACE = 200;
    /** Limit (Service discovery): Instances with temporary log levels in the cluster. */
    static final int MAX_INSTANCES = 2000;

    static final String ROOT = "log-levels/";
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

    /** Returns the range in which changes of an instance's levels appear. */
    public static KeyRange range(InstanceKey instance) {
        return KeyRange.of(key(instance));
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
        return show(store.view(), instance);
    }

    /** Lists the levels for the instance itself, from the local replica. Never blocks. */
    public InstanceLogLevels receive(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        return show(store.view(), instance);
    }

    /** Sets a level. It replaces an earlier one of the same logger. */
    public InstanceLogLevels set(Caller caller, InstanceKey instance, LogLevelRequest sent) {
        requireOperator(caller, instance);
        RequestedLevel request = RequestedLevel.of(sent);
        String id = HexFormat.of().toHexDigits(random.nextLong());
        return change(instance, view -> tryToSet(view, caller, instance, id, request));
    }

    /** Ends the level of a logger early; does nothing if there is none. Needs no admin, even where review is required. */
    public InstanceLogLevels end(Caller caller, InstanceKey instance, String logger) {
        requireOperator(caller, instance);
        String name = RequestedLevel.logger(logger);
        return change(instance, view -> tryToUpdate(view, instance, levels -> {
            AuditContext.note("logger " + name, describe(levels, name), "as configured");
            return ending(levels, name);
        }));
    }

    /** Records what an instance has done with its levels. Writes only if that changes a state. */
    public InstanceLogLevels report(Caller caller, InstanceKey instance, LogLevelReportRequest report) {
        caller.require(Role.APPLICATION, instance.service().place());
        Map<String, LevelStateRequest> byId = byId(report);
        return change(instance, view -> tryToUpdate(view, instance,
                levels -> levels.stream()
                        .flatMap(level -> reported(level, byId.get(level.id()), startTime(view, instance)).stream())
                        .toList()));
    }

    private static void requireOperator(Caller caller, InstanceKey instance) {
        caller.require(Role.EDITOR, instance.service().place());
        caller.requireUser("change log levels");
    }

    private InstanceLogLevels change(InstanceKey instance, Predicate<ReadView> attempt) {
        return OptimisticChange
                .byThePresent(store,
                        view -> attempt.test(view) ? Optional.of(show(store.view(), instance)) : Optional.empty())
                .orElseThrow(() -> conflict(
                        "The log levels of instance " + instance + " are being changed concurrently. Try again"));
    }

    private boolean tryToSet(ReadView view, Caller caller, InstanceKey instance, String id, RequestedLevel request) {
        NamespaceName namespace = instance.service().namespace();
        if (NamespaceRules.read(view, namespace).reviewRequired()) {
            requireAdmin(caller, namespace);
        }
        requireSupport(view, instance);
        Optional<KeyValue> stored = view.find(key(instance));
        if (stored.isEmpty()) {
            requireRoom(view, KeyRange.prefix(ROOT + namespace + '/'), MAX_INSTANCES_PER_NAMESPACE,
                    "Namespace " + namespace);
            requireRoom(view, KeyRange.prefix(ROOT), MAX_INSTANCES, "The cluster");
        }
        Instant now = clock.instant();
        List<StoredLevel> before = current(stored, now);
        List<StoredLevel> levels = new ArrayList<>(ending(before, request.logger()));
        levels.add(new StoredLevel(id, request, now, caller.name(), LogLevelState.PENDING, null, null));
        requireRoom(instance, levels);
        AuditContext.note("logger " + request.logger(), describe(before, request.logger()), request.toString());

        Duration longest = Collections.max(levels.stream().map(level -> level.remaining(now)).toList());
        LeaseId lease = Outcome.await(store.grant(longest.plusSeconds(1), random::nextLong)).id();
        boolean done = Outcome.await(store.commit(
                Txn.when(List.of(unchanged(instance, stored), NamespaceRules.unchanged(view, namespace)),
                        new PutKey(key(instance), StoredLevel.write(levels), lease).withoutPrevious())))
                .succeeded();
        if (done) {
            stored.ifPresent(replaced -> revoke(replaced.lease()));
        } else {
            revoke(lease);
        }
        return done;
    }

    private boolean tryToUpdate(ReadView view, InstanceKey instance, UnaryOperator<List<StoredLevel>> update) {
        Optional<KeyValue> stored = view.find(key(instance));
        List<StoredLevel> before = current(stored, clock.instant());
        List<StoredLevel> after = update.apply(before);
        if (after.equals(before)) {
            return true;
        }
        Operation write = after.isEmpty()
                ? new DeleteKeys(key(instance)).withoutPrevious()
                : UpdateKey.keepingLease(key(instance), StoredLevel.write(after)).withoutPrevious();
        boolean done = Outcome.await(store.commit(Txn.when(List.of(unchanged(instance, stored)), write))).succeeded();
        if (done && after.isEmpty()) {
            revoke(stored.orElseThrow().lease());
        }
        return done;
    }

    /** Frees a lease without keys. If that fails, it expires. */
    private void revoke(LeaseId lease) {
        var _ = store.revoke(new RevokeLeases(List.of(lease)));
    }

    /** A pending level may be in effect already, so only a failed one is removed without confirmation. */
    private static List<StoredLevel> ending(List<StoredLevel> levels, String logger) {
        return levels.stream().filter(level -> !level.logger().equals(logger) || level.state() != LogLevelState.FAILED)
                .map(level -> level.logger().equals(logger) ? level.with(LogLevelState.ENDING, null) : level).toList();
    }

    /** A delayed report must not revive a level that is ending. */
    private static Optional<StoredLevel> reported(StoredLevel level, @Nullable LevelStateRequest entry,
            @Nullable String startTime) {
        if (entry == null) {
            return Optional.of(level);
        }
        boolean ending = level.state() == LogLevelState.ENDING;
        if (entry.state() == LogLevelState.ACTIVE) {
            return Optional.of(ending ? level : level.confirmedBy(startTime));
        }
        return ending || entry.state() == LogLevelState.ENDED
                ? Optional.empty()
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

    private static void requireAdmin(Caller caller, NamespaceName namespace) {
        try {
            caller.require(Role.ADMIN, AccessScope.of(namespace));
        } catch (ForbiddenException e) {
            throw new ProblemException(ProblemReport.of(ProblemKind.FORBIDDEN, "Namespace " + namespace
                    + " requires review, so only its admins may set a log level: " + e.getMessage()));
        }
    }

    private static void requireSupport(ReadView view, InstanceKey instance) {
        switch (support(view, instance)) {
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

    private static void requireRoom(ReadView view, KeyRange range, int most, String owner) {
        if (view.count(range) >= most) {
            throw conflict(owner + " has " + most + " instances with temporary log levels, which is the limit."
                    + " End some, or wait until they end");
        }
    }

    private static void requireRoom(InstanceKey instance, List<StoredLevel> levels) {
        if (levels.stream().filter(level -> level.state() != LogLevelState.ENDING).count() > MAX_LEVELS) {
            throw conflict("Instance " + instance + " has " + MAX_LEVELS
                    + " temporary log levels, which is the limit. End one first");
        }
        if (levels.size() > 2 * MAX_LEVELS) {
            throw conflict("Instance " + instance + " has not confirmed the end of earlier log levels."
                    + " Check that it reaches Roster, or wait until they end");
        }
    }

    private static ProblemException conflict(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, detail));
    }

    private InstanceLogLevels show(ReadView view, InstanceKey instance) {
        Instant now = clock.instant();
        LogLevelSupport support = support(view, instance);
        String startTime = startTime(view, instance);
        return new InstanceLogLevels(view.revision().value(), support,
                NamespaceRules.read(view, instance.service().namespace()).reviewRequired(),
                current(view.find(key(instance)), now).stream()
                        .map(level -> level.show(now,
                                support == LogLevelSupport.ENABLED && Objects.equals(level.startTime(), startTime)))
                        .toList());
    }

    /** Tells a process from its predecessor with the same id. */
    private static @Nullable String startTime(ReadView view, InstanceKey instance) {
        return RegistryView.withUnhealthy(view).findInstance(instance)
                .map(found -> found.registration().traits().metadata().get("start-time")).orElse(null);
    }

    /** Reads what the instance itself registered: an operator's override cannot undo an opt-out. */
    private static LogLevelSupport support(ReadView view, InstanceKey instance) {
        return RegistryView.withUnhealthy(view).findInstance(instance)
                .map(found -> switch (found.registration().traits().metadata().getOrDefault(LogLevelSupport.METADATA,
                        "")) {
                    case "enabled" -> LogLevelSupport.ENABLED;
                    case "disabled" -> LogLevelSupport.DISABLED;
                    default -> LogLevelSupport.UNSUPPORTED;
                }).orElse(LogLevelSupport.UNREGISTERED);
    }

    /** The lease is that of the longest level, and a new leader extends it, so the record can hold expired levels. */
    private static List<StoredLevel> current(Optional<KeyValue> stored, Instant now) {
        return stored.map(StoredLevel::read).orElse(List.of()).stream()
                .filter(level -> level.remaining(now).isPositive()).toList();
    }

    private static String describe(List<StoredLevel> levels, String logger) {
        return levels.stream().filter(level -> level.logger().equals(logger) && level.state() != LogLevelState.ENDING)
                .map(level -> level.request().toString()).findFirst().orElse("as configured");
    }

    private static Compare unchanged(InstanceKey instance, Optional<KeyValue> seen) {
        return seen.map(found -> Compare.modifiedAt(found.key(), found.modified()))
                .orElseGet(() -> Compare.absent(key(instance)));
    }

    private static Key key(InstanceKey instance) {
        return Key.of(ROOT + instance.service().namespace() + '/' + instance.service().name() + '!' + instance.id());
    }
}
