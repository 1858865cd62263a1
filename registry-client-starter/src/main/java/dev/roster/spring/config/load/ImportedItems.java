package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigClient;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ImportedConfig;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.Watched.Origin;
import dev.roster.spring.config.ItemName;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.RosterConfigProperties;
import dev.roster.spring.config.RosterConfigSource.Report;
import dev.roster.spring.config.load.ConfigImport.Fallback;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The configuration items that an application imports, for its whole lifetime: created before there is an application
 * context, and kept for refreshes. Tracks for each item which version the application uses, and which one it could not
 * apply; that one is skipped until there is another. A version becomes the last good copy when the application has
 * started with it, or a refresh has accepted it. Thread-safe.
 */
public final class ImportedItems {

    /** The label with the application's name. */
    public static final String APPLICATION_LABEL = "application";

    private static final Duration STEP = Duration.ofMillis(100);

    private final RosterClient client;
    private final String application;
    private final ConfigClient identity;
    private final RosterConfigProperties properties;
    private final ItemSources sources = new ItemSources(this);
    private final ServerStarts starts = new ServerStarts(this);
    private final Map<ItemName, ConfigImport> entries = new ConcurrentHashMap<>();
    private final long deadline;
    private volatile long giveUpAt;
    private volatile @Nullable Duration waitAfterFailure;
    private volatile Runnable onChange = () -> {};
    private volatile Runnable onReport = () -> {};
    private volatile Runnable onAccess = () -> {};
    private volatile Runnable onStarted = () -> {};
    private volatile Runnable onDecision = () -> {};
    private volatile Predicate<Report> awaitsRestart = report -> false;
    private volatile List<ConfigImport> aloneIfRejected = List.of();
    private volatile boolean started;
    private volatile @Nullable String unreadable;

    /**
     * Begins to wait for the server.
     *
     * @param application name of the application's own item
     * @param identity the application's identity
     */
    public ImportedItems(RosterClient client, String application, ConfigClient identity,
            RosterConfigProperties properties) {
        this.client = client;
        this.application = application;
        this.identity = identity;
        this.properties = properties;
        this.deadline = System.nanoTime() + properties.timeout().toNanos();
        this.giveUpAt = deadline;
    }

    /**
     * An item as it is to be used.
     *
     * @param origin where it comes from, never {@link Origin#NONE}
     * @param item null when there is no such item
     * @param failure why the server was not heard, null if it was
     */
    record Answer(Origin origin, @Nullable ConfigItem item, @Nullable Exception failure) {}

    public RosterClient client() {
        return client;
    }

    public String application() {
        return application;
    }

    public ConfigClient identity() {
        return identity;
    }

    public ItemSources sources() {
        return sources;
    }

    public ServerStarts starts() {
        return starts;
    }

    /** Shortens the wait for the server once an attempt to reach it has failed; null waits as long as configured. */
    public void waitAfterFailure(@Nullable Duration time) {
        waitAfterFailure = time;
        giveUpAt = deadline;
    }

    public String namespace() {
        return client.namespace();
    }

    Advice advice() {
        Map<String, String> labels = Objects.requireNonNullElse(identity.labels(), Map.of());
        return new Advice(namespace(), labels.getOrDefault(APPLICATION_LABEL, application));
    }

    /**
     * Returns an item, and notes that it is loaded. Waits for the server while the application's start may; not after.
     *
     * @throws RosterConfigUnavailableException if the server was not heard or denies it, and there is no last good copy
     * @throws IllegalArgumentException if no item can have that name
     */
    Answer load(ItemName name) {
        ConfigImport entry = subscribe(name);
        ImportedConfig watched = entry.watched();
        Exception failure = await(watched);
        ConfigState state = watched.current().orElse(null);
        ConfigItem item = entry.take(state);
        // A copy from before the item existed says nothing about it.
        boolean lacksGrant = !started && item == null && entry.isDenied();
        if (lacksGrant && starts.isAbsent(entry)) {
            return new Answer(Origin.SERVER, null, null);
        }
        if (state == null || lacksGrant) {
            throw new RosterConfigUnavailableException(name, failure, entry.isDenied() ? advice().grant(name) : null);
        }
        return new Answer(watched.origin(), item, failure);
    }

    /** Requests an item that is about to be loaded, so that one stream brings all of them instead of one each. */
    void prefetch(ItemName name) {
        try {
            subscribe(name);
        } catch (IllegalArgumentException e) {
            // Loading it reports the invalid name.
        }
    }

    private ConfigImport subscribe(ItemName name) {
        return entries.computeIfAbsent(name, key -> new ConfigImport(key,
                client.inNamespace(key.namespace()).watch().importConfig(key.name(), this::delivered),
                version -> version(key, version), version -> starts.restored(key, version)));
    }

    ConfigItem version(ItemName item, long version) {
        return client.inNamespace(item.namespace()).retryingFor(Duration.ZERO).configs().version(item.name(), version);
    }

    /** Waits for all items as a load does, and returns whether the server has sent or denied each. */
    boolean awaitServer() {
        return !entries.isEmpty()
                && entries.values().stream().allMatch(entry -> await(entry.watched()) == null || entry.isDenied());
    }

    boolean hasStarted() {
        return started;
    }

    /**
     * Notes that the loaded version of an item cannot be turned into properties. At the start it is rejected in favor of
     * the last good copy; later the refresh fails, and is rejected for this reason.
     *
     * @param reason without values
     * @return whether another load gives the copy
     */
    boolean unreadable(ItemName name, String reason) {
        ConfigImport entry = entries.get(name);
        if (started) {
            unreadable = reason;
            return false;
        }
        starts.advice();
        if (entry == null || !entry.canFallBack(Fallback.ACCEPTED)) {
            return false;
        }
        entry.fallBack(Fallback.ACCEPTED, reason, List.of());
        return true;
    }

    ConfigImport importOf(ItemName name) {
        return Objects.requireNonNull(entries.get(name));
    }

    /** Returns whether the server has responded for every item. */
    public boolean isFromServer() {
        return entries.values().stream()
                .allMatch(entry -> entry.watched().origin() == Origin.SERVER || entry.isDenied());
    }

    /**
     * Replaces the property sources of the items that have another version. Versions that were rejected together with an
     * earlier one of these are tried again, since they may be one change set of which only one part needed a fix.
     */
    public void reloadOutdated(ConfigurableEnvironment environment) {
        List<ConfigImport> arrived = imports().stream().filter(ConfigImport::hasNewVersion).toList();
        List<ConfigImport> waiting = imports().stream()
                .filter(entry -> !arrived.contains(entry) && arrived.stream().anyMatch(entry::isRejectedWith)).toList();
        waiting.forEach(ConfigImport::retry);
        aloneIfRejected = waiting.isEmpty() ? List.of() : arrived;
        Log log = LogFactory.getLog(ItemSources.class);
        imports().stream().filter(ConfigImport::isOutdated)
                .forEach(entry -> sources.reload(entry.name(), environment, log, true));
    }

    /** Returns all items, by name. */
    public List<ConfigImport> imports() {
        return entries.values().stream().sorted(Comparator.comparing(entry -> entry.name().shownIn(namespace())))
                .toList();
    }

    /** Returns the items that the application may not read, by name. */
    public List<String> denied() {
        return imports().stream().filter(ConfigImport::isDenied)
                .map(entry -> entry.name().shownIn(namespace())).toList();
    }

    /** Records that all beans were created with the loaded versions, which makes them the last good copies. */
    public void started() {
        if (!started) {
            started = true;
            decided();
            entries.values().forEach(ConfigImport::markStarted);
            starts.beansCreated();
            onStarted.run();
        }
    }

    /** Records that the runners have ended too, so that other instances may rely on the versions. */
    public void ready() {
        starts.ready();
        onReport.run();
    }

    /** Returns whether a refresh has applied a value that needs a restart, which no start has tried. */
    public boolean awaitsRestart() {
        return entries.values().stream().filter(ConfigImport::hasChangedSinceStart).map(ConfigImport::report)
                .anyMatch(awaitsRestart);
    }

    /** Sets what knows whether a property of an item needs a restart. */
    public void findRestartsBy(Predicate<Report> test) {
        awaitsRestart = test;
    }

    /** Returns the items whose current version differs from the last loaded one, by name. */
    public List<String> outdated() {
        return entries.entrySet().stream().filter(entry -> entry.getValue().isOutdated())
                .map(entry -> entry.getKey().shownIn(namespace())).sorted().toList();
    }

    /** Returns the versions that have been loaded and neither accepted nor rejected, by name of the item; 0 means none. */
    public Map<String, Long> pending() {
        return entries.entrySet().stream().filter(entry -> entry.getValue().isPending())
                .collect(Collectors.toMap(entry -> entry.getKey().shownIn(namespace()),
                        entry -> entry.getValue().loadedVersion(), (one, other) -> one, TreeMap::new));
    }

    /** Records that the application has applied the loaded versions. */
    public void accept() {
        entries.values().forEach(ConfigImport::accept);
        decided();
    }

    /**
     * Records that the application cannot apply the newly loaded versions, and keeps its previous configuration.
     *
     * @param problems the properties at fault, where known
     * @param external whether the cause is outside the application, so that the next start should try again
     */
    public void reject(String reason, List<Problem> problems, boolean external) {
        String why = Objects.requireNonNullElse(unreadable, reason);
        List<ConfigImport> together = imports().stream().filter(ConfigImport::isPending).toList();
        together.forEach(entry -> entry.reject(why, problems, external));
        together.forEach(entry -> entry.rejectedWith(together));
        // A version that stays bad must not keep the new ones of other items out.
        List<ConfigImport> alone = aloneIfRejected;
        alone.forEach(ConfigImport::retry);
        long catchingUp = together.stream().filter(ConfigImport::catchUp).count();
        decided();
        if (!alone.isEmpty() || catchingUp > 0) {
            onChange.run();
        }
    }

    /**
     * Records that a refresh of all sources has failed. The loaded versions may not be the cause, and get a refresh of
     * their own.
     */
    public void postpone() {
        entries.values().forEach(ConfigImport::postpone);
        unreadable = null;
        onChange.run();
    }

    /** Has the next refresh try those rejected versions again that may work now that these properties have changed. */
    public void retryAfter(Set<String> changed) {
        entries.values().stream().filter(entry -> entry.mayBeSolvedBy(changed)).forEach(ConfigImport::retry);
        onChange.run();
    }

    /** Returns the newest revision of the items whose rejection may be keeping a rotated secret out; 0 for none. */
    public long blockedRevision() {
        return entries.values().stream().mapToLong(ConfigImport::blockedRevision).max().orElse(0);
    }

    /** Has the next refresh try the rotated secrets of those items, in the versions that are in use. May call the server. */
    public void retryRotations() {
        entries.values().forEach(ConfigImport::retryRotation);
        onReport.run();
    }

    private void decided() {
        aloneIfRejected = List.of();
        unreadable = null;
        if (started) {
            entries.values().forEach(ConfigImport::keep);
            onDecision.run();
        }
        onReport.run();
    }

    /**
     * Returns the state of each item, by name. Items that it may not read are left out: nothing is known of their
     * current versions, and the server rejects a report that names one.
     */
    public List<Report> reports() {
        return imports().stream().filter(entry -> !entry.isDenied()).map(ConfigImport::report)
                .toList();
    }

    /** Sets the listener of item changes, which the client's listener thread calls. It must not block. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Sets the listener that any thread calls when {@link #reports} may have changed. It must not block. */
    public void onReport(Runnable listener) {
        onReport = listener;
    }

    /**
     * Sets the listener that is called when {@link #denied} may have changed, by the client's listener thread. It must
     * not block.
     */
    public void onAccess(Runnable listener) {
        onAccess = listener;
    }

    /** Sets the listener that is called once, when the application has {@linkplain #started() started}. */
    public void onStarted(Runnable listener) {
        onStarted = listener;
    }

    /**
     * Sets the listener that is called when the start or a refresh has accepted or rejected versions, by its thread.
     */
    public void onDecision(Runnable listener) {
        onDecision = listener;
    }

    private void delivered() {
        onAccess.run();
        onChange.run();
        onReport.run();
    }

    private @Nullable Exception await(ImportedConfig item) {
        try {
            while (item.origin() != Origin.SERVER && System.nanoTime() < giveUpAt) {
                item.await(STEP);
                if (client.watch().status().failure() != null) {
                    if (item.origin() == Origin.LAST_GOOD) {
                        break;
                    }
                    Duration left = waitAfterFailure;
                    giveUpAt = left == null ? giveUpAt : Math.min(giveUpAt, System.nanoTime() + left.toNanos());
                }
            }
        } catch (RosterRejectedException e) {
            return e;
        }
        if (item.origin() == Origin.SERVER) {
            return null;
        }
        Exception failure = item.denial().map(Exception.class::cast).orElse(client.watch().status().failure());
        return failure == null ? new IllegalStateException("no answer within " + properties.timeout()) : failure;
    }
}
