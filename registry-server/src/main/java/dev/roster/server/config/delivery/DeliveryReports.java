package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what applications report to this member, in memory, and tells how far a version has come in the whole cluster: from
 * these reports, and from what other members have told by {@link SharedReports}. May be used by any thread; nothing here
 * waits, but for a lock that is held for microseconds, or milliseconds while adoption is counted over all reports.
 *
 * <p>A report replaces the one before of the same application in the same namespace. It counts for {@link #LIFETIME}, so an
 * application has to repeat it, and one that is gone is forgotten.
 */
public final class DeliveryReports {

    /** How long a report counts. */
    public static final Duration LIFETIME = Duration.ofMinutes(3);

    /** Most reports that are kept, of some hundred bytes usually. Beyond them the oldest is dropped. */
    public static final int MAX_REPORTS = 20_000;

    /** Most characters of errors that are kept in all: beyond them the errors of further reports are counted, not kept. */
    static final int MAX_ERROR_CHARACTERS = 8 * 1024 * 1024;

    /** Most reports that are taken within a second of the clock: beyond them applications are asked to wait. */
    public static final int MAX_REPORTS_PER_SECOND = 5_000;

    /** Most applications that an answer names. */
    public static final int MAX_PENDING = 100;

    /** Most members whose summaries are read. A cluster has far fewer. */
    private static final int MAX_MEMBERS = 100;

    private static final BindingError NOT_KEPT = new BindingError("",
            "there are errors, but too many applications report some for this member to keep them");

    private record Reporter(NamespaceName namespace, ClientName client) {}

    /**
     * A report.
     *
     * @param at when it came last
     * @param since of each item, when this was said of it first, with nothing else said since
     */
    private record Kept(ClientReport report, Instant at, List<Instant> since, int errorCharacters) {}

    private final Store store;
    private final String self;
    private final ClientHealth health;
    private final InstantSource clock;
    private final Counter received;
    private final Counter refused;

    /** In the order of the last report, the oldest first. Guarded by itself, as is {@link #errorCharacters}. */
    private final Map<Reporter, Kept> reports = new LinkedHashMap<>();
    private int errorCharacters;
    private long second;
    private int ofSecond;
    private volatile @Nullable DeliveryObserver observer;

    /** Items of which something else is reported than other members were told. Guarded by {@link #reports}. */
    private final Set<ItemKey> changed = new LinkedHashSet<>();

    /** Makes it, with no reports, for applications of which nothing else is known. */
    public DeliveryReports(Store store, String self, InstantSource clock, MeterRegistry meters) {
        this(store, self, ClientHealth.UNKNOWN, clock, meters);
    }

    /**
     * Makes it, with no reports.
     *
     * @param self name of this member
     * @param health asked for every application that is counted, whether it is well beside what it says itself
     * @param clock tells which reports are too old
     */
    public DeliveryReports(Store store, String self, ClientHealth health, InstantSource clock, MeterRegistry meters) {
        this.store = store;
        this.self = self;
        this.health = health;
        this.clock = clock;
        this.received = Counter.builder("roster.config.reports")
                .description("Reports of applications on their configuration that this member has got")
                .register(meters);
        this.refused = Counter.builder("roster.config.reports.refused")
                .description("Reports that this member has refused because too many came at once").register(meters);
        Gauge.builder("roster.config.reporting", this, DeliveryReports::size)
                .description("Applications whose report on their configuration this member keeps").register(meters);
    }

    /**
     * Keeps a report in place of the one before.
     *
     * @return false if it was not taken, because too many come at once
     */
    public boolean add(Caller caller, ClientReport report) {
        requireReadable(caller, report);
        Instant now = clock.instant();
        Kept before;
        synchronized (reports) {
            if (!isWithinRate(now)) {
                refused.increment();
                return false;
            }
            received.increment();
            dropOld(now);
            Reporter reporter = new Reporter(report.namespace(), report.client());
            before = reports.remove(reporter);
            forget(before);
            Kept kept = bounded(report, now, before);
            errorCharacters += kept.errorCharacters;
            reports.put(reporter, kept);
            change(kept);
            if (reports.size() > MAX_REPORTS) {
                Iterator<Kept> oldest = reports.values().iterator();
                forget(oldest.next());
                oldest.remove();
            }
        }
        DeliveryObserver told = observer;
        if (told != null) {
            report.items().stream().filter(item -> before == null || isNews(item, before.report))
                    .forEach(item -> told.reported(report, item, before != null));
        }
        return true;
    }

    /** Has an observer told of what is new in each report from now on. */
    public void observe(DeliveryObserver next) {
        observer = next;
    }

    private static boolean isNews(ItemReport item, ClientReport before) {
        return before.items().stream().noneMatch(said -> said.item().equals(item.item())
                && said.fetched() == item.fetched() && said.applied() == item.applied()
                && said.errors().isEmpty() == item.errors().isEmpty());
    }

    /** Whoever may not read an item has nothing to say of it, which could end the gray release of somebody else. */
    private static void requireReadable(Caller caller, ClientReport report) {
        caller.requireSomewhere(Role.APPLICATION, report.namespace(), null);
        report.items()
                .forEach(item -> caller.require(Role.READER, new ItemKey(report.namespace(), item.item()).place()));
    }

    private boolean isWithinRate(Instant now) {
        if (now.getEpochSecond() != second) {
            second = now.getEpochSecond();
            ofSecond = 0;
        }
        ofSecond++;
        return ofSecond <= MAX_REPORTS_PER_SECOND;
    }

    /**
     * Tells how far the current version of an item has come.
     *
     * @throws dev.roster.server.config.ConfigException.ItemNotFoundException if there is no such item
     */
    public Adoption adoption(Caller caller, ItemKey item) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        Release current = new ConfigView(view).getRelease(item);
        DeliverySummary summary = summary(view, item, current.entry().version());
        Count count = summary.versions().stream().filter(one -> one.version() == current.entry().version()).findFirst()
                .orElse(Count.none(current.entry().version()));
        return new Adoption(current.entry().revision(), item, count.version(), summary.clients(), count.fetched(),
                count.applied(), count.failed(), summary.versions(), summary.named().stream()
                        .filter(one -> one.report().isBehind(count.version())).limit(MAX_PENDING).toList());
    }

    /** Tells what applications make of a version of an item, be it current or not. */
    public Count count(ItemKey item, long version) {
        return summary(store.view(), item, version).versions().stream().filter(one -> one.version() == version)
                .findFirst().orElse(Count.none(version));
    }

    /** Returns an example of what does not fit of a version of an item: an application, and an error that it reports. */
    public Optional<String> findFailure(ItemKey item, long version) {
        return summary(store.view(), item, version).named().stream()
                .filter(one -> one.report().fetched() == version && !one.report().errors().isEmpty())
                .findFirst().map(one -> {
                    BindingError error = one.report().errors().getFirst();
                    return one.client() + ": " + (error.property().isEmpty() ? "" : error.property() + ": ")
                            + error.message();
                });
    }

    private DeliverySummary summary(ReadView view, ItemKey item, long currentVersion) {
        DeliverySummary sum = summaries(Map.of(item, currentVersion)).getOrDefault(item, DeliverySummary.EMPTY);
        for (DeliverySummary other : toldByOthers(view, item)) {
            sum = sum.plus(other);
        }
        return sum;
    }

    /** Returns what the other members have told of an item. */
    List<DeliverySummary> toldByOthers(ReadView view, ItemKey item) {
        return view.read(SummaryRecord.keys(item), MAX_MEMBERS).keys().stream().filter(this::isOfOthers)
                .map(stored -> SummaryRecord.read(item.name(), stored)).toList();
    }

    /** Tells whether a summary is that of another member: what this one knows is newer than what it has told. */
    boolean isOfOthers(KeyValue summary) {
        return !SummaryRecord.member(summary.key()).equals(self);
    }

    /** Returns who follows any item of a namespace, as far as this member gets their reports. */
    List<ConfigSubscriber> followers(NamespaceName namespace) {
        List<ConfigSubscriber> followers = new ArrayList<>();
        synchronized (reports) {
            dropOld(clock.instant());
            reports.values().stream().filter(kept -> kept.report.namespace().equals(namespace))
                    .forEach(kept -> forEach(kept, followers::add));
        }
        return followers;
    }

    private static void forEach(Kept kept, Consumer<ConfigSubscriber> use) {
        List<ItemReport> items = kept.report.items();
        for (int i = 0; i < items.size(); i++) {
            use.accept(new ConfigSubscriber(kept.report.namespace(), kept.report, items.get(i), kept.since.get(i)));
        }
    }

    /** Returns items with a gray release: how applications are is looked at all the time, and not only when they report. */
    Set<ItemKey> watched(int limit) {
        Set<ItemKey> items = new LinkedHashSet<>();
        store.view().read(GrayMark.all(), limit).keys().forEach(stored -> items.add(GrayMark.item(stored.key())));
        return items;
    }

    /** Returns items of which something else is reported than before, and takes them for told. */
    Set<ItemKey> takeChanged(int limit) {
        Set<ItemKey> taken = new LinkedHashSet<>();
        synchronized (reports) {
            dropOld(clock.instant());
            Iterator<ItemKey> all = changed.iterator();
            while (taken.size() < limit && all.hasNext()) {
                taken.add(all.next());
                all.remove();
            }
        }
        return taken;
    }

    /** Takes it back that items were told. */
    void markChanged(Set<ItemKey> items) {
        synchronized (reports) {
            changed.addAll(items);
        }
    }

    /** Returns what applications report to this member of each of the items. */
    Map<ItemKey, DeliverySummary> summaries(Set<ItemKey> items) {
        ConfigView view = new ConfigView(store.view());
        Map<ItemKey, Long> current = new LinkedHashMap<>();
        items.forEach(item -> current.put(item, view.findLast(item).map(ReleaseEntry::version).orElse(0L)));
        return summaries(current);
    }

    private Map<ItemKey, DeliverySummary> summaries(Map<ItemKey, Long> currentVersions) {
        Map<ItemKey, List<ConfigSubscriber>> followers = new LinkedHashMap<>();
        currentVersions.keySet().forEach(item -> followers.put(item, new ArrayList<>()));
        synchronized (reports) {
            dropOld(clock.instant());
            reports.values().forEach(kept -> forEach(kept, one -> {
                List<ConfigSubscriber> ofItem = followers.get(new ItemKey(one.namespace(), one.report().item()));
                if (ofItem != null) {
                    ofItem.add(one);
                }
            }));
        }
        Map<ItemKey, DeliverySummary> summaries = new LinkedHashMap<>();
        followers.forEach((item, all) -> summaries.put(item,
                DeliverySummary.of(all, Objects.requireNonNull(currentVersions.get(item)), health)));
        return summaries;
    }

    private int size() {
        synchronized (reports) {
            dropOld(clock.instant());
            return reports.size();
        }
    }

    /** Drops what is too old. Reports are in the order of time unless the clock was set back; then some stay for longer. */
    private void dropOld(Instant now) {
        Instant oldest = now.minus(LIFETIME);
        Iterator<Kept> all = reports.values().iterator();
        while (all.hasNext()) {
            Kept kept = all.next();
            if (!kept.at.isBefore(oldest)) {
                return;
            }
            forget(kept);
            all.remove();
        }
    }

    private void forget(@Nullable Kept kept) {
        if (kept != null) {
            errorCharacters -= kept.errorCharacters;
            change(kept);
        }
    }

    private void change(Kept kept) {
        kept.report.items().forEach(item -> changed.add(new ItemKey(kept.report.namespace(), item.item())));
    }

    /** Returns what is to be kept of a report: where there are too many errors already, only that there are some. */
    private Kept bounded(ClientReport report, Instant now, @Nullable Kept before) {
        int characters = 0;
        for (ItemReport item : report.items()) {
            for (BindingError error : item.errors()) {
                characters += error.property().length() + error.message().length();
            }
        }
        if (errorCharacters + characters <= MAX_ERROR_CHARACTERS) {
            return new Kept(report, now, since(report, now, before), characters);
        }
        List<ItemReport> shortened = report.items().stream()
                .map(item -> item.errors().isEmpty()
                        ? item
                        : new ItemReport(item.item(), item.fetched(), item.applied(), List.of(NOT_KEPT)))
                .toList();
        ClientReport kept = new ClientReport(report.namespace(), report.client(), report.application(),
                report.healthy(), shortened);
        return new Kept(kept, now, since(kept, now, before), 0);
    }

    /** Applications report their items in the same order each time; if one does not, what it says counts as said just now. */
    private static List<Instant> since(ClientReport report, Instant now, @Nullable Kept before) {
        if (before == null) {
            return Collections.nCopies(report.items().size(), now);
        }
        List<ItemReport> items = report.items();
        List<ItemReport> said = before.report.items();
        return items.equals(said)
                ? before.since
                : IntStream.range(0, items.size())
                        .mapToObj(i -> i < said.size() && items.get(i).equals(said.get(i)) ? before.since.get(i) : now)
                        .toList();
    }
}
