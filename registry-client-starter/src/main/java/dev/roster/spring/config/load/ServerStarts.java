package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.StartAdvice;
import dev.roster.api.config.StartFailure;
import dev.roster.api.config.StartReportRequest;
import dev.roster.api.config.StartReportRequest.Outcome;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.Watched.Origin;
import dev.roster.spring.config.ItemName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Asks the server what other instances have run with, and tells it what this one runs with or has failed with. Thread-safe. */
public final class ServerStarts {

    private static final String PATH = "/namespaces/{namespace}/config-starts/{application}";
    /** The server forgets a set after a day. */
    private static final Duration REPEAT = Duration.ofHours(1);
    /** A runner may keep the application from ever becoming ready. */
    private static final Duration LONGEST_START = Duration.ofMinutes(1);

    private final ImportedItems items;
    private final SingletonSupplier<String> build = SingletonSupplier.of(BuildId::compute);

    private volatile List<String> profiles = List.of();
    /** When the start counts as successful. */
    private volatile Instant provenAt = Instant.MAX;

    private @Nullable StartReportRequest asked;
    private volatile StartAdvice advice = StartAdvice.NONE;
    /** The versions that this start has avoided because an earlier one failed with them, until the outcome is reported. */
    private @Nullable Map<String, Long> avoided;
    private Map<String, Long> reported = Map.of();
    private Instant due = Instant.MIN;

    ServerStarts(ImportedItems items) {
        this.items = items;
    }

    void useProfiles(List<String> active) {
        profiles = active;
    }

    /** Returns the same text for all instances with the same code. */
    public String build() {
        return build.obtain();
    }

    /** Asks once for each state of the items, and offers each item the versions to fall back on. Blocks. */
    public synchronized StartAdvice advice() {
        if (!items.awaitServer()) {
            return StartAdvice.NONE;
        }
        StartReportRequest request = new StartReportRequest(profiles, build(), versions(one -> one.report().current()),
                null, null, items.imports().stream().filter(ConfigImport::isDenied).map(ServerStarts::name).toList());
        if (!request.equals(asked)) {
            try {
                advice = items.client().api().ask(
                        ApiCall.post(PATH + "/advice", items.namespace(), items.advice().application()).readOnly()
                                .body(request),
                        StartAdvice.class);
                asked = request;
                Map<ConfigImport, ConfigState> running = read(advice.running());
                Map<ConfigImport, ConfigState> started = advice.started().equals(advice.running())
                        ? running
                        : read(advice.started());
                items.imports().forEach(one -> one.offer(running.get(one), started.get(one)));
            } catch (RosterException e) {
                LogFactory.getLog(ServerStarts.class).debug("The versions of other instances are not known", e);
            }
        }
        return advice;
    }

    private Map<ConfigImport, ConfigState> read(Map<String, Long> versions) {
        Map<ConfigImport, ConfigState> states = new HashMap<>();
        for (ConfigImport one : items.imports()) {
            Long version = versions.get(name(one));
            if (version != null) {
                ConfigItem item = version == 0
                        ? null
                        : one.watched().current().map(ConfigState::item).filter(current -> current.version() == version)
                                .orElseGet(() -> restored(one.name(), version));
                states.put(one, new ConfigState(one.name().namespace(), one.name().name(), item));
            }
        }
        return states;
    }

    /**
     * Reads a version with the current secrets and stopped flags, unless the application may not read those secrets, or one of them is
     * what has stopped the last start.
     */
    ConfigItem restored(ItemName item, long version) {
        StartFailure failure = advice.failure();
        if (failure != null && failure.item().equals(item.shownIn("")) && failure.property().endsWith("password")) {
            return items.version(item, version);
        }
        ConfigItem restored = items.client().api()
                .ask(ApiCall.get("/namespaces/{namespace}/configs/{item}/versions/{version}", item.namespace(),
                        item.name(), version).query("restored", true), ConfigItem.class);
        return ConfigDocuments.isMasked(restored) ? items.version(item, version) : restored;
    }

    boolean isAbsent(ConfigImport denied) {
        return advice().absent().contains(name(denied));
    }

    /** Notes that this start uses earlier versions because the last one has failed. */
    public synchronized void avoidCurrent() {
        avoided = versions(ConfigImport::seenVersion);
    }

    /** Reports that the start has failed, with its cause if a change is to blame. Blocks. */
    public synchronized void failed(@Nullable StartFailure cause) {
        provenAt = Instant.MAX;
        try {
            if (avoided != null) {
                send(avoided, Outcome.FALLBACK_FAILED, null);
            } else if (cause != null) {
                send(versions(ConfigImport::seenVersion), Outcome.FAILED, cause);
            }
        } catch (RosterException e) {
            LogFactory.getLog(ServerStarts.class).debug("The failed start could not be reported", e);
        }
    }

    void beansCreated() {
        provenAt = Instant.now().plus(LONGEST_START);
    }

    void ready() {
        provenAt = Instant.MIN;
    }

    /** Reports the versions of the start and those in use, if they have changed or are due again. Blocks. */
    public synchronized void reportIfDue() {
        Instant now = Instant.now();
        Map<String, Long> applied = versions(one -> one.report().applied());
        if (now.isBefore(provenAt) || (applied.equals(reported) && now.isBefore(due))) {
            return;
        }
        try {
            Map<String, Long> started = versions(ConfigImport::startedVersion);
            send(started, Outcome.STARTED, null);
            if (!applied.equals(started)) {
                send(applied, Outcome.APPLIED, null);
            }
            if (avoided != null) {
                send(avoided, Outcome.FALLBACK_STARTED, null);
                avoided = null;
            }
        } catch (RosterRejectedException e) {
            // The same report would be rejected again, as for a token that may only read.
            LogFactory.getLog(ServerStarts.class).debug("The versions in use were not recorded", e);
        }
        reported = applied;
        due = now.plus(REPEAT);
    }

    private void send(Map<String, Long> versions, Outcome outcome, @Nullable StartFailure failure) {
        items.client().retryingFor(Duration.ZERO).api()
                .tell(ApiCall.post(PATH, items.namespace(), items.advice().application())
                        .body(new StartReportRequest(profiles, build(), versions, outcome, failure, null)));
    }

    /** Leaves out the items of which nothing is known. */
    private Map<String, Long> versions(ToLongFunction<ConfigImport> version) {
        Map<String, Long> versions = new TreeMap<>();
        items.imports().stream().filter(one -> !one.isDenied() && one.watched().origin() != Origin.NONE)
                .forEach(one -> versions.put(name(one), version.applyAsLong(one)));
        versions.values().removeIf(number -> number < 0);
        return versions;
    }

    private static String name(ConfigImport item) {
        return item.name().shownIn("");
    }
}
