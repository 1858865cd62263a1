package dev.roster.server.config.start;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.start.FailedStart.Blame;
import dev.roster.server.config.start.FailedStart.Verdict;
import dev.roster.server.config.start.StartRecord.Setup;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records what instances run with and fail to start with, and advises new ones. Thread-safe; writes block on the store. */
public final class InstanceStarts {

    /** Limit (Configuration): How long after an instance last ran some versions a new instance may fall back on them. */
    static final Duration LIFETIME = Duration.ofDays(1);
    /** Limit (Configuration): How long after a failed start the same build falls back without trying the same versions. */
    static final Duration HOLD = Duration.ofMinutes(15);
    /** Limit (Configuration): Sets of versions kept for an application with the same profiles. */
    static final int MAX_OF_PROFILES = 12;
    /** Limit (Configuration): Sets of versions kept for an application, with all its profiles. */
    static final int MAX_OF_APPLICATION = 300;

    /** Limit (Configuration): Sets of versions and failed starts kept for all applications; the least recently reported go first. */
    static final int MAX_RECORDS = 20_000;
    private static final KeyRange SETS = KeyRange.prefix(StartRecord.PREFIX);
    private static final Duration BETWEEN_SWEEPS = Duration.ofMinutes(5);
    private static final Duration RENEWAL = Duration.ofMinutes(30);
    private static final Duration FAILURE_SHOWN = Duration.ofDays(7);

    private final Store store;
    private final InstantSource clock;
    private Instant sweptAt = Instant.EPOCH;

    /**
     * What an instance can fall back on. Both sets have only the items that it has asked about.
     *
     * @param running the newest other versions that an instance has run
     * @param started the newest that an instance has started with
     * @param failure why its build has just failed with its versions
     */
    public record Advice(Map<ItemKey, Long> running, Map<ItemKey, Long> started, @Nullable Blame failure) {}

    public InstanceStarts(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Records that an instance runs with some versions, unless one belongs to a gray release. */
    public void report(Caller caller, Setup reported, StartRecord.Outcome outcome) {
        requireOwn(caller, reported);
        Setup setup = promoted(new ConfigView(store.view()), reported);
        Key key = StartRecord.key(setup);
        StartRecord known = store.view().find(key).map(StartRecord::read).orElse(null);
        StartRecord.Outcome best = known == null ? outcome : Collections.min(List.of(outcome, known.outcome()));
        if (known != null && known.outcome() == best && isWithin(known.at(), RENEWAL)) {
            return;
        }
        // The instance may have got a version from a member that is ahead of this one.
        ReadView view = Outcome.await(store.linearizableView());
        if (publishedAt(new ConfigView(view), setup.versions()).isPresent()) {
            put(view, StartRecord.PREFIX, setup, new StartRecord(setup, best, clock.instant()).write(),
                    stored -> StartRecord.read(stored).outcome() == StartRecord.Outcome.STARTED);
        }
    }

    /** A start with the version of a gray release proves its promotion. */
    private static Setup promoted(ConfigView items, Setup setup) {
        Map<ItemKey, Long> versions = new HashMap<>(setup.versions());
        versions.replaceAll((item, version) -> items.findEntry(item, version)
                .filter(entry -> entry.action() == ReleaseEntry.Action.STAGED)
                .flatMap(_ -> new ItemHistory(items, item).publicationOf(version)).map(ReleaseEntry::version)
                .orElse(version));
        return new Setup(setup.application(), setup.profiles(), setup.build(), versions);
    }

    /** Records that an instance could not start with some versions. */
    public void reportFailure(Caller caller, Setup setup, Blame blame) {
        requireOwn(caller, setup);
        ReadView view = Outcome.await(store.linearizableView());
        Verdict known = failures(view, setup).map(FailedStart::read).map(FailedStart::verdict).findFirst()
                .orElse(Verdict.UNTRIED);
        FailedStart.of(new ConfigView(view), setup, blame, clock.instant(), known).ifPresent(failed -> put(view,
                FailedStart.PREFIX + blame.item().namespace() + '/', setup, failed.write(), _ -> false));
    }

    /** Records how the start with earlier versions has ended, after one with these had failed. */
    public void reportFallback(Caller caller, Setup setup, Verdict verdict) {
        requireOwn(caller, setup);
        commit(failures(Outcome.await(store.linearizableView()), setup).<Operation>map(
                stored -> new Operation.PutKey(stored.key(), FailedStart.read(stored).with(verdict).write())).toList());
    }

    private static Stream<KeyValue> failures(ReadView view, Setup setup) {
        return setup.versions().keySet().stream().map(ItemKey::namespace).distinct()
                .flatMap(namespace -> view.find(FailedStart.key(namespace, setup)).stream());
    }

    private static void requireOwn(Caller caller, Setup setup) {
        caller.require(Role.APPLICATION, service(setup.application()));
        setup.versions().keySet().forEach(item -> caller.require(Role.READER, item.place()));
    }

    private static AccessScope service(ApplicationName application) {
        return AccessScope.of(AccessScope.Kind.SERVICES, application.namespace(), application.name());
    }

    /** Makes room by deleting the records that were reported least recently. A few of the precious ones stay in any case. */
    private void put(ReadView view, String prefix, Setup setup, Value value, Predicate<KeyValue> precious) {
        Key key = Key.of(prefix + setup.id());
        Key ofProfiles = Key.of(prefix + setup.ofProfiles());
        List<KeyValue> others = view.read(KeyRange.prefix(prefix + setup.ofApplication()), Integer.MAX_VALUE).keys()
                .stream().filter(stored -> !stored.key().equals(key))
                .sorted(Comparator.comparing(KeyValue::modified).reversed()).toList();
        List<KeyValue> alike = new ArrayList<>(
                others.stream().filter(one -> one.key().startsWith(ofProfiles)).toList());
        List<KeyValue> staying = alike.stream().filter(precious).limit(MAX_OF_PROFILES / 2).toList();
        alike.removeAll(staying);
        Stream<Operation> deletions = Stream
                .concat(alike.stream().skip(MAX_OF_PROFILES - 1L - staying.size()),
                        others.stream().skip(MAX_OF_APPLICATION - 1L))
                .distinct().map(InstanceStarts::deletion);
        commit(Stream.concat(deletions, Stream.of(new Operation.PutKey(key, value).withoutPrevious())).toList());
    }

    /** Advises an instance that is about to start. */
    public Advice advise(Caller caller, Setup setup) {
        setup.versions().keySet().forEach(item -> caller.require(Role.READER, item.place()));
        ReadView view = store.view();
        ConfigView items = new ConfigView(view);
        List<StartRecord> all = records(view, setup).stream()
                .filter(one -> caller.may(Role.READER, service(setup.application())) && isWithin(one.at(), LIFETIME))
                .flatMap(one -> publishedAt(items, shared(one, setup)).map(at -> Map.entry(at, one)).stream())
                .sorted(Map.Entry.<Instant, StartRecord>comparingByKey().thenComparing(one -> one.getValue().at())
                        .reversed())
                .map(Map.Entry::getValue).toList();
        List<StartRecord> started = all.stream().filter(one -> one.outcome() == StartRecord.Outcome.STARTED).toList();
        Stream<StartRecord> others = started.stream().anyMatch(one -> one.setup().equals(setup))
                ? Stream.empty()
                : all.stream().filter(one -> !setup.versions().entrySet().containsAll(shared(one, setup).entrySet()))
                        .sorted(Comparator.comparing(one -> !one.setup().build().equals(setup.build())));
        return new Advice(firstUsable(items, setup, others), firstUsable(items, setup, started.stream()),
                failures(view, setup).map(FailedStart::read).filter(one -> one.held() && isWithin(one.at(), HOLD))
                        .map(FailedStart::blame).findFirst().orElse(null));
    }

    /** A new build may import more items, or fewer. */
    private static Map<ItemKey, Long> shared(StartRecord record, Setup setup) {
        Map<ItemKey, Long> shared = new HashMap<>(record.setup().versions());
        shared.keySet().retainAll(setup.versions().keySet());
        return shared;
    }

    private static Map<ItemKey, Long> firstUsable(ConfigView items, Setup setup, Stream<StartRecord> records) {
        return records.map(one -> shared(one, setup))
                .filter(versions -> versions.entrySet().stream()
                        .allMatch(one -> one.getValue() == 0 || setup.versions().entrySet().contains(one)
                                || ItemUndo.restored(items, items.getRelease(one.getKey(), one.getValue()))
                                        .isPresent()))
                .findFirst().orElse(Map.of());
    }

    /** Returns when the last of some versions was published; empty if one is pruned, or belongs to a gray release. */
    private static Optional<Instant> publishedAt(ConfigView items, Map<ItemKey, Long> versions) {
        Instant last = Instant.EPOCH;
        for (Map.Entry<ItemKey, Long> one : versions.entrySet()) {
            if (one.getValue() > 0) {
                ReleaseEntry entry = items.findEntry(one.getKey(), one.getValue()).orElse(null);
                if (entry == null || entry.action() == ReleaseEntry.Action.STAGED
                        || entry.action() == ReleaseEntry.Action.DELETED) {
                    return Optional.empty();
                }
                last = Collections.max(List.of(last, entry.publishedAt()));
            }
        }
        return Optional.of(last);
    }

    /** Returns those of some items that do not exist, as far as the caller may know: the application's own, and the shared ones. */
    public List<ItemKey> absent(Caller caller, ApplicationName application, List<ItemKey> denied) {
        ReadView view = store.view();
        return denied.stream()
                .filter(item -> caller.may(Role.APPLICATION, service(application))
                        || caller.may(Role.READER,
                                AccessScope.of(AccessScope.Kind.ITEMS, item.namespace(), application.name())))
                .filter(item -> caller.maySomewhere(Role.READER, item.namespace(), null))
                .filter(item -> Stream.of(application.name(), ApplicationItems.SHARED)
                        .anyMatch(owner -> ApplicationItems.belongs(item.name().value(), owner,
                                other -> ApplicationItems.isApplication(view, item.namespace(), other))))
                .filter(item -> new ConfigView(view).currentSince(item).isEmpty()).toList();
    }

    static List<StartRecord> records(ReadView view, Setup alike) {
        return view.read(KeyRange.prefix(StartRecord.PREFIX + alike.ofProfiles()), Integer.MAX_VALUE).keys().stream()
                .map(StartRecord::read).toList();
    }

    /** Deletes the records that no longer count, and those beyond the limit. Call it every few seconds, from one thread of the leader. */
    public void sweep() {
        ReadView view = store.view();
        if (isWithin(sweptAt, BETWEEN_SWEEPS) && view.count(SETS) + view.count(FailedStart.ALL) <= MAX_RECORDS) {
            return;
        }
        Map<Boolean, List<KeyValue>> current = Stream.of(FailedStart.ALL, SETS)
                .flatMap(range -> view.read(range, Integer.MAX_VALUE).keys().stream())
                .collect(Collectors.partitioningBy(stored -> isCurrent(view, stored)));
        Stream.concat(current.getOrDefault(false, List.of()).stream(), current.getOrDefault(true, List.of()).stream()
                .sorted(Comparator.comparing(KeyValue::modified).reversed()).skip(MAX_RECORDS))
                .map(InstanceStarts::deletion).gather(Gatherers.windowFixed(Txn.MAX_OPERATIONS)).forEach(this::commit);
        sweptAt = clock.instant();
    }

    private boolean isCurrent(ReadView view, KeyValue stored) {
        if (SETS.contains(stored.key())) {
            return isWithin(StartRecord.read(stored).at(), LIFETIME);
        }
        FailedStart failed = FailedStart.read(stored);
        return isWithin(failed.at(), failed.isOpen(view) ? FAILURE_SHOWN : HOLD);
    }

    private static Operation deletion(KeyValue stored) {
        return new Operation.DeleteKeys(stored.key()).withoutPrevious();
    }

    private void commit(List<Operation> operations) {
        if (!operations.isEmpty()) {
            Outcome.await(store.commit(new Txn(List.of(), operations, List.of())));
        }
    }

    private boolean isWithin(Instant time, Duration age) {
        return clock.instant().isBefore(time.plus(age));
    }
}
