package dev.roster.server.security;

import dev.roster.server.security.AuditSink.AuditChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Thread-local record of the action in progress, so that a change and its audit entry are stored in one transaction.
 * Every edge and task must either begin an action or declare that it needs no entry; otherwise writes fail, see
 * {@link #ofChange}.
 */
public final class AuditContext {

    /** Maximum number of changes listed in one entry; a change set can have 200. */
    static final int MAX_CHANGES = 50;

    private static final ThreadLocal<Context> CURRENT = new ThreadLocal<>();

    /**
     * The state of one thread.
     *
     * @param act null if no entry is needed
     * @param permits what has authorized the caller so far
     * @param enclosing the action that this thread works for, also while its writes get no entry
     * @param caller whom it works for, also without an action
     * @param confirmed the names of the deletions that the caller has confirmed
     */
    private record Context(@Nullable Act act, Permits permits, @Nullable Act enclosing, @Nullable Caller caller,
            Set<String> confirmed) {
        Context(@Nullable Act act) {
            this(act, act == null ? new Permits() : act.permits, act, act == null ? null : act.caller, Set.of());
        }

        Context confirming(Collection<String> names) {
            return new Context(act, permits, enclosing, caller, Set.copyOf(names));
        }
    }

    /**
     * The roles and grants that authorized an action. Keeps only those for the highest role required, since a write may
     * also involve reads. Not thread-safe.
     */
    private static final class Permits {
        private static final int MAX_NAMED = 5;

        private Role highest = Role.NONE;
        private final Set<String> reasons = new LinkedHashSet<>();

        void add(Role needed, Supplier<List<String>> found) {
            if (reasons.isEmpty() || !highest.includes(needed)) {
                highest = needed;
                reasons.clear();
            }
            if (highest == needed && reasons.size() <= MAX_NAMED) {
                reasons.addAll(found.get());
            }
        }

        @Nullable
        String text() {
            if (reasons.isEmpty()) {
                return null;
            }
            if (reasons.size() == 1) {
                return reasons.iterator().next();
            }
            String text = reasons.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
            return reasons.size() > MAX_NAMED ? text + ", and others" : text;
        }
    }

    private AuditContext() {}

    /** An action in progress and the changes noted so far. Not thread-safe. */
    public static final class Act {
        private final Caller caller;
        private volatile String action;
        private volatile Map<String, String> target;
        private final @Nullable String requestId;
        private final Map<String, AuditChange> changes = new LinkedHashMap<>();
        private final Permits permits = new Permits();
        private volatile boolean stored;
        private volatile boolean preview;
        private volatile WritePriority priority = WritePriority.ORDINARY;

        public Act(Caller caller, String action, Map<String, String> target, @Nullable String requestId) {
            this.caller = caller;
            this.action = action;
            this.target = Map.copyOf(target);
            this.requestId = requestId;
        }

        public Caller caller() {
            return caller;
        }

        public WritePriority priority() {
            return priority;
        }

        /** Declares its priority, unless it has one above the ordinary already. */
        public Act prioritize(WritePriority declared) {
            priority = priority == WritePriority.ORDINARY ? declared : priority;
            return this;
        }

        /** Returns the action name, as object and verb. */
        public String action() {
            return action;
        }

        /** Returns the names that identify the target. */
        public Map<String, String> target() {
            return target;
        }

        /** Returns the id of the request, null outside of one. */
        public @Nullable String requestId() {
            return requestId;
        }

        /** Returns the role or grant that authorized the action, null before the first access check. */
        public @Nullable String allowedBy() {
            return permits.text();
        }

        /** Returns the changes noted so far, truncated if there are too many. */
        public List<AuditChange> changes() {
            List<AuditChange> all = new ArrayList<>(changes.values());
            int rest = all.size() - MAX_CHANGES;
            if (rest <= 0) {
                return List.copyOf(all);
            }
            List<AuditChange> first = new ArrayList<>(all.subList(0, MAX_CHANGES));
            first.add(new AuditChange("more", "", rest + (rest == 1 ? " further change" : " further changes")));
            return List.copyOf(first);
        }

        boolean isPreview() {
            return preview;
        }

        /** Notes that an entry was stored with the change. */
        public void markStored() {
            stored = true;
        }

        /** Returns whether an entry was stored with the change. */
        public boolean isStored() {
            return stored;
        }
    }

    /** Begins an action on this thread, discarding any unfinished one. */
    public static Act begin(Caller caller, String action, Map<String, String> target, @Nullable String requestId) {
        Act act = new Act(caller, action, target, requestId);
        CURRENT.set(new Context(act));
        return act;
    }

    /** Declares that this thread's writes need no entry, because they are routine and automatic. */
    public static void beginWithoutEntry() {
        CURRENT.set(new Context(null));
    }

    /** Declares that the writes of a caller's request need no entry. */
    public static void beginWithoutEntry(@Nullable Caller caller) {
        CURRENT.set(new Context(null, new Permits(), null, caller, Set.of()));
    }

    /** Returns whom this thread works for, empty for the member's own work. */
    public static Optional<Caller> caller() {
        return Optional.ofNullable(CURRENT.get()).map(Context::caller);
    }

    /** Returns the names of the deletions that this thread's caller has confirmed. */
    public static Set<String> confirmed() {
        return Optional.ofNullable(CURRENT.get()).map(Context::confirmed).orElse(Set.of());
    }

    /** Sets the confirmed deletions, for the rest of the current action and its steps. */
    public static void confirm(Collection<String> names) {
        Optional.ofNullable(CURRENT.get()).ifPresent(context -> CURRENT.set(context.confirming(names)));
    }

    /** Returns this thread's action, empty if there is none. */
    public static Optional<Act> current() {
        return Optional.ofNullable(CURRENT.get()).map(Context::act);
    }

    /** Like {@link #current}, but also during a step {@linkplain #outside outside} of the action. */
    public static Optional<Act> enclosing() {
        return Optional.ofNullable(CURRENT.get()).map(Context::enclosing);
    }

    /** Notes the roles or grants that authorized the caller, if this thread has a context. */
    static void allowed(Role needed, Supplier<List<String>> reasons) {
        Context context = CURRENT.get();
        if (context != null) {
            context.permits.add(needed, reasons);
        }
    }

    /** Declares that the current action turns out to handle an incident. */
    public static void handlesIncident() {
        current().ifPresent(act -> act.prioritize(WritePriority.INCIDENT));
    }

    /** Renames the current action, when it turns out to do more than its name said. */
    public static void rename(String action) {
        current().ifPresent(act -> act.action = action);
    }

    /**
     * Declares that the current action is a preview, which gets no entry, like any other read.
     *
     * @param action its name in case it has to write after all, such as a first data key
     */
    public static void preview(String action) {
        rename(action);
        current().ifPresent(act -> act.preview = true);
    }

    /** Adds a value from the request body to the target of the current action; does nothing for null. */
    public static void addToTarget(String name, @Nullable Object value) {
        Act act = current().orElse(null);
        if (act != null && value != null) {
            Map<String, String> target = new LinkedHashMap<>(act.target);
            target.put(name, value instanceof Enum<?> constant
                    ? constant.name().toLowerCase(Locale.ROOT)
                    : value.toString());
            act.target = Map.copyOf(target);
        }
    }

    /** Returns the role or grant that authorized the current action, null before the first access check. */
    static @Nullable String allowedBy() {
        Context context = CURRENT.get();
        return context == null ? null : context.permits.text();
    }

    /**
     * Returns the action to record with a write, empty if the write needs no entry.
     *
     * @throws IllegalStateException if the thread has no context, so that unaudited write paths fail at once
     */
    public static Optional<Act> ofChange() {
        Context context = CURRENT.get();
        if (context == null) {
            throw new IllegalStateException(
                    "This thread changes the store without an audit context. Begin an audited action,"
                            + " or declare that the change needs no entry");
        }
        return Optional.ofNullable(context.act);
    }

    /** Clears this thread's context. */
    public static void end() {
        CURRENT.remove();
    }

    /** Runs a step outside the current action, such as preparation or housekeeping; its writes get no entry. */
    public static <T> T outside(Supplier<T> step) {
        Context context = CURRENT.get();
        return within(context == null
                ? new Context(null)
                : new Context(null, context.permits, context.enclosing, context.caller, context.confirmed), step);
    }

    /** Runs a step for a caller whose writes get no entry. */
    public static <T> T onBehalfOf(@Nullable Caller caller, Supplier<T> step) {
        Context context = Objects.requireNonNullElseGet(CURRENT.get(), () -> new Context(null));
        return within(new Context(null, context.permits, context.enclosing, caller, context.confirmed), step);
    }

    /** Runs a step whose writes get no entry, but may use the reserve of a full store. */
    public static <T> T asStep(Caller caller, WritePriority priority, Supplier<T> step) {
        return during(new Act(caller, "", Map.of(), null).prioritize(priority), () -> outside(step));
    }

    /** Runs a step as another action, and then restores the previous context. */
    public static <T> T during(Act act, Supplier<T> step) {
        return within(new Context(act).confirming(confirmed()), step);
    }

    private static <T> T within(@Nullable Context context, Supplier<T> step) {
        Context before = CURRENT.get();
        bind(context);
        try {
            return step.get();
        } finally {
            bind(before);
        }
    }

    private static void bind(@Nullable Context context) {
        if (context == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(context);
        }
    }

    /** Wraps a task so that it runs with this thread's context on another thread. */
    public static <T extends @Nullable Object> Callable<T> carried(Callable<T> call) {
        Context context = CURRENT.get();
        return () -> {
            bind(context);
            try {
                return call.call();
            } finally {
                CURRENT.remove();
            }
        };
    }

    /**
     * Notes a change. A later note on the same resource replaces it, so retries leave one note.
     *
     * @param what the resource name
     * @param before its previous state, briefly and without secrets
     * @param after its new state, likewise
     */
    public static void note(String what, String before, String after) {
        current().ifPresent(act -> act.changes.put(what, new AuditChange(what, before, after)));
    }
}
