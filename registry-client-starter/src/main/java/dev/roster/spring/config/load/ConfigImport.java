package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ImportedConfig;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.spring.config.ItemName;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.RosterConfigSource.Report;
import dev.roster.spring.config.binding.PropertyNames;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/** One imported item: the version that was loaded, the one in use, and the one that was rejected. Thread-safe. */
public final class ConfigImport {
    private final ItemName name;
    private final ImportedConfig watched;
    private final LongFunction<ConfigItem> versions;
    private final LongFunction<ConfigItem> restoredVersions;
    private boolean known;
    private @Nullable ConfigItem loaded;
    private @Nullable ConfigItem applied;
    private Version seen = Version.NONE;
    private @Nullable Version rejected;
    private @Nullable String reason;
    private List<Problem> problems = List.of();
    private boolean external;
    private boolean retry;
    /** The applied version with newer values of its references, for the next load while the current one is rejected. */
    private @Nullable ConfigItem rotated;
    /** The item's revision at which the applied version was last read again, and had no newer values. */
    private long comparedRevision;
    private String seenPublication = "";
    /** Shared by the items of a change set. Volatile, as is the next, since other items read them. */
    private volatile long seenRevision;
    private volatile boolean hasRejection;
    private List<ConfigImport> companions = List.of();

    /** What other instances have run with, by the server's advice. It goes before the last good copy. */
    private final Map<Fallback, ConfigState> offered = new EnumMap<>(Fallback.class);
    /** Whether the applied version is one of those, with the current secrets in it. */
    private volatile boolean usesOffer;
    /** The version to refresh to if the current one is rejected, after a start with an older one. */
    private @Nullable ConfigItem catchUp;
    /** The version that the application has started with; negative if that is not known. */
    private long startedVersion = -1;
    private @Nullable String startNote;

    /** The earlier versions that a start can use. */
    public enum Fallback {
        /** The last that a start or a refresh has accepted. */
        ACCEPTED,
        /** The last that a start has succeeded with, which proves the values that are read only once. */
        STARTED
    }

    /** Identifies the content of an item that may not exist. A rotation keeps the number and changes the hash. */
    private record Version(long number, String hash) {
        private static final Version NONE = new Version(0, "");

        static Version of(@Nullable ConfigItem item) {
            return item == null ? NONE : new Version(item.version(), item.contentHash());
        }
    }

    ConfigImport(ItemName name, ImportedConfig watched, LongFunction<ConfigItem> versions,
            LongFunction<ConfigItem> restoredVersions) {
        this.versions = versions;
        this.restoredVersions = restoredVersions;
        this.name = name;
        this.watched = watched;
    }

    public ItemName name() {
        return name;
    }

    ImportedConfig watched() {
        return watched;
    }

    /**
     * Returns the version to use: the current one, or the one before if that was rejected.
     *
     * @param state null if the state is not known
     */
    synchronized @Nullable ConfigItem take(@Nullable ConfigState state) {
        known = state != null;
        ConfigItem current = state == null ? null : state.item();
        startNote = publication(current).equals(seenPublication) ? startNote : null;
        seen = Version.of(current);
        seenRevision = current == null ? 0 : current.revision();
        seenPublication = publication(current);
        ConfigItem before = rotated == null ? applied : rotated;
        loaded = seen.equals(rejected) && !retry ? before : current;
        rotated = null;
        retry = false;
        return loaded;
    }

    /** Identifies the version that was current at the last load, whatever values its references had. */
    public synchronized String seenPublication() {
        return seenPublication;
    }

    /** The number alone is used again after a restore. */
    private static String publication(@Nullable ConfigItem item) {
        return item == null ? "" : item.version() + "@" + item.publishedAt();
    }

    private boolean hasRejectedRotation() {
        return seen.equals(rejected) && seenPublication.equals(publication(applied));
    }

    /** Returns the item's revision if a rejection may be keeping a rotated secret from the application, or else 0. */
    synchronized long blockedRevision() {
        long revision = watched.current().map(ConfigState::item).map(ConfigItem::revision).orElse(0L);
        return seen.equals(rejected) && applied != null && revision != comparedRevision ? revision : 0;
    }

    /** Has the next refresh try the version in use with the current values of its references. May call the server. */
    void retryRotation() {
        long revision;
        ConfigItem inUse;
        synchronized (this) {
            revision = blockedRevision();
            inUse = applied;
            if (revision == 0 || inUse == null) {
                return;
            }
            if (hasRejectedRotation()) {
                retry = true;
                return;
            }
        }
        readAgain(inUse).ifPresent(read -> compare(inUse, read, revision));
    }

    private synchronized void compare(ConfigItem inUse, ConfigItem read, long revision) {
        if (!inUse.equals(applied)) {
            return;
        }
        if (Version.of(read).equals(Version.of(inUse))) {
            applied = read;
            comparedRevision = revision;
        } else {
            rotated = read;
        }
    }

    /** Returns the same item if the server no longer gives that version in full, and nothing if it is unreachable. */
    private Optional<ConfigItem> readAgain(ConfigItem item) {
        try {
            ConfigItem read = (usesOffer ? restoredVersions : versions).apply(item.version());
            return Optional
                    .of(publication(read).equals(publication(item)) && !ConfigDocuments.isMasked(read) ? read : item);
        } catch (RosterRejectedException e) {
            return Set.of(403, 404, 409).contains(e.problem().status()) ? Optional.of(item) : Optional.empty();
        } catch (RosterException e) {
            return Optional.empty();
        }
    }

    /** Returns the newest revision at which the item had the content in use; 0 if none is in use. */
    public synchronized long appliedRevision() {
        ConfigItem inUse = applied;
        return inUse == null
                ? 0
                : watched.current().map(ConfigState::item)
                        .filter(current -> Version.of(current).equals(Version.of(inUse))).orElse(inUse).revision();
    }

    /** Returns whether the version that was loaded last was published and rejected together with that of another item. */
    synchronized boolean isRejectedWith(ConfigImport other) {
        return seen.equals(rejected) && companions.contains(other) && seenRevision == other.seenRevision;
    }

    /** Returns the revision of the version that was current at the last load; 0 if there was none. */
    public long seenRevision() {
        return seenRevision;
    }

    synchronized boolean isOutdated() {
        return retry || rotated != null || hasNewVersion();
    }

    synchronized boolean hasNewVersion() {
        return watched.current().map(state -> !seen.equals(Version.of(state.item()))).orElse(false);
    }

    synchronized boolean isPending() {
        return !Version.of(loaded).equals(Version.of(applied));
    }

    /** Returns whether the current version is rejected, unless the cause is a rotation or outside the application. */
    public synchronized boolean hasLastingRejection() {
        return seen.equals(rejected) && !external && !hasRejectedRotation();
    }

    /** Returns the line in the log for a start with the last good copy. */
    public synchronized String describeFallBack(String why) {
        long copy = loadedVersion();
        return (seen.number() == 0 ? "The deletion" : "Version " + seen.number()) + " of " + name
                + " is rejected, the application "
                + (copy == 0
                        ? "starts without the item, as before"
                        : (usesOffer
                                ? "starts with what other instances have run, version "
                                : "starts with the last good copy, version ") + copy)
                + ": " + why;
    }

    synchronized long loadedVersion() {
        return Version.of(loaded).number();
    }

    synchronized void accept() {
        if (!seen.equals(rejected) || Version.of(loaded).equals(rejected)) {
            forgetRejection();
            usesOffer = false;
            catchUp = null;
        }
        applied = loaded;
    }

    synchronized void reject(String why, List<Problem> atFault, boolean externalCause) {
        if (!Version.of(loaded).equals(seen)) {
            // Only newer values of the version in use were tried, so the current one keeps its reason.
            loaded = applied;
        } else if (isPending()) {
            external = externalCause;
            rejected = Version.of(loaded);
            hasRejection = true;
            reason = why;
            problems = List.copyOf(atFault);
            loaded = applied;
        }
    }

    /** Records all items that were rejected at once, this one included. */
    public synchronized void rejectedWith(List<ConfigImport> others) {
        companions = others;
    }

    /** Leaves the loaded version to the next refresh, without a decision. */
    synchronized void postpone() {
        if (isPending()) {
            loaded = applied;
            retry = true;
        }
    }

    synchronized void offer(@Nullable ConfigState accepted, @Nullable ConfigState started) {
        offered.compute(Fallback.ACCEPTED, (kind, before) -> accepted);
        offered.compute(Fallback.STARTED, (kind, before) -> started);
    }

    private Optional<ConfigState> earlier(Fallback kind) {
        return Optional.ofNullable(offered.get(kind))
                .or(() -> watched.lastStarted().filter(copy -> kind == Fallback.STARTED)).or(watched::lastGood);
    }

    /** Returns whether the earlier version is another than the loaded one. */
    public synchronized boolean canFallBack(Fallback kind) {
        return !seen.equals(rejected)
                && earlier(kind).filter(copy -> !Version.of(copy.item()).equals(Version.of(loaded))).isPresent();
    }

    /** Rejects the loaded version in favor of an earlier one, if there is one. For the start of the application. */
    public synchronized void fallBack(Fallback kind, String why, List<Problem> atFault) {
        earlier(kind).ifPresent(copy -> {
            ConfigItem item = copy.item();
            usesOffer = offered.containsKey(kind);
            // A password in the copy may have been rotated since.
            applied = item == null || usesOffer || publication(item).equals(seenPublication)
                    ? item
                    : readAgain(item).orElse(item);
            catchUp = earlier(Fallback.ACCEPTED).map(ConfigState::item)
                    .filter(newer -> newer.version() > Version.of(item).number())
                    .orElse(null);
            reject(why, atFault, false);
        });
    }

    /** Returns whether the next refresh has a newer version to try than that of the start, now that the current one is rejected. */
    synchronized boolean catchUp() {
        if (catchUp == null || retry) {
            return false;
        }
        // The current one may only have been in the same refresh as the one at fault.
        retry = catchUp.version() == seen.number();
        rotated = retry ? null : catchUp;
        catchUp = null;
        return true;
    }

    /** Returns the properties that the loaded version has changed since the last one that a start has succeeded with. */
    public synchronized List<PropertyChange> unproven(ConfigurableEnvironment environment) {
        return earlier(Fallback.STARTED).filter(started -> known)
                .map(started -> ConfigDocuments.changes(name, withOwnSecrets(started.item()), loaded, environment))
                .orElse(List.of());
    }

    /** An offered version has the current secrets, which would hide that one of them has changed. May call the server. */
    private @Nullable ConfigItem withOwnSecrets(@Nullable ConfigItem item) {
        if (item == null || item.version() == seen.number() || !offered.containsKey(Fallback.STARTED)) {
            return item;
        }
        try {
            return versions.apply(item.version());
        } catch (RosterException e) {
            return item;
        }
    }

    /** Records that the application has started with the applied version, which {@link #keep} has stored. */
    synchronized void markStarted() {
        watched.markStarted();
        startedVersion = known ? Version.of(applied).number() : -1;
        startNote = seen.equals(rejected)
                ? "started with version " + startedVersion + " instead of " + seen.number() + ": " + reason
                : null;
    }

    synchronized long startedVersion() {
        return startedVersion;
    }

    /** Returns whether a refresh has applied another version since the start. */
    public synchronized boolean hasChangedSinceStart() {
        return startedVersion >= 0 && startedVersion != Version.of(applied).number();
    }

    /** Says why the start did not use the version that is still current; empty if it did. */
    public synchronized Optional<String> startNote() {
        return Optional.ofNullable(startNote);
    }

    synchronized long seenVersion() {
        return seen.number();
    }

    boolean isDenied() {
        return watched.denial().isPresent();
    }

    public synchronized void forgetRejection() {
        rejected = null;
        hasRejection = false;
        companions = List.of();
        reason = null;
        problems = List.of();
    }

    /** Has the next refresh try the rejected version once more. It is reported as rejected until that succeeds. */
    public synchronized void retry() {
        retry = true;
    }

    /** Returns whether the current version is rejected for a problem that a change of these properties may have solved. */
    synchronized boolean mayBeSolvedBy(Set<String> changed) {
        if (seen.equals(rejected) && companions.stream().anyMatch(other -> !other.hasRejection)) {
            // It may only have been in the same refresh as the one at fault.
            return true;
        }
        if (!seen.equals(rejected) || problems.isEmpty() || changed.isEmpty()) {
            return false;
        }
        // By what a placeholder names, by a constraint over several properties, or by an override.
        Set<String> prefixes = changed.stream().map(ConfigImport::firstElement).collect(Collectors.toSet());
        return watched.current().map(ConfigState::item).filter(item -> item.content().contains("${")).isPresent()
                || problems.stream().map(problem -> firstElement(problem.property())).anyMatch(prefixes::contains);
    }

    private static String firstElement(String property) {
        return PropertyNames.of(property).chop(1).toString();
    }

    /** Makes the version in use the last good copy. */
    synchronized void keep() {
        if (known) {
            watched.accept(new ConfigState(name.namespace(), name.name(), applied));
        }
    }

    public synchronized Report report() {
        long current = watched.current().map(state -> Version.of(state.item()).number()).orElse(0L);
        Version refused = rejected;
        return new Report(name, watched.origin(), Version.of(applied).number(), current,
                refused == null ? null : refused.number(), reason, problems);
    }
}
