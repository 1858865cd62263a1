package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ConfigView.ItemPage;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.AdoptionPage.LabelUse;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.ItemAdoption.Status;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the adoption of all items of a namespace, to find those that need attention among thousands. Thread-safe. Each
 * call reads all items (without content) and all reports: tens of milliseconds for 10,000 items.
 */
public final class ItemAdoptions {

    /** Maximum items scanned. */
    public static final int MAX_ITEMS = 20_000;

    /** Maximum labels returned with their counts. */
    private static final int MAX_LABELS = 20;

    private static final int READ_AT_ONCE = 1_000;

    private final Store store;
    private final DeliveryReports reports;

    public ItemAdoptions(Store store, DeliveryReports reports) {
        this.store = store;
        this.reports = reports;
    }

    /** Lists items that the caller may read. */
    public AdoptionPage list(Caller caller, NamespaceName namespace, AdoptionQuery query) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView stored = store.view();
        ConfigView view = new ConfigView(stored);
        ItemPage items = view.items(namespace, "", null, item -> caller.may(Role.READER, item.place()), MAX_ITEMS);
        List<ItemAdoption> found = adoptions(caller, stored, namespace, items).filter(query::matches).toList();
        Map<Status, Integer> counts = new EnumMap<>(Status.class);
        found.forEach(one -> counts.merge(one.status(), 1, Integer::sum));
        List<ItemAdoption> page = found.stream()
                .filter(one -> query.status() == null || one.status() == query.status())
                .sorted(query.comparator()).skip(query.offset()).limit(query.limit()).toList();
        return new AdoptionPage(view.revision(), page, counts, labels(found), !items.more());
    }

    /** Returns the items that the caller may read, by name and at most {@value #MAX_ITEMS}. */
    public List<ItemAdoption> all(Caller caller, NamespaceName namespace) {
        ReadView stored = store.view();
        return adoptions(caller, stored, namespace,
                new ConfigView(stored).items(namespace, "", null, item -> caller.may(Role.READER, item.place()),
                        MAX_ITEMS))
                .toList();
    }

    /**
     * Returns, for each of the namespaces, the items that a client reports on and the caller may read, by name. No
     * other item can need attention, so the cost does not grow with the number of items.
     */
    public Map<NamespaceName, List<ItemAdoption>> reported(Caller caller, Collection<NamespaceName> namespaces) {
        ReadView stored = store.view();
        ConfigView view = new ConfigView(stored);
        Map<NamespaceName, List<ConfigSubscriber>> all = reports.followersByNamespace();
        Map<NamespaceName, List<ItemAdoption>> reported = new HashMap<>();
        for (NamespaceName namespace : namespaces) {
            List<ConfigSubscriber> followers = all.getOrDefault(namespace, List.of());
            Set<ItemName> names = new TreeSet<>(Comparator.comparing(ItemName::value));
            followers.forEach(follower -> names.add(follower.report().item()));
            forEach(stored, SummaryRecord.keys(namespace), summary -> names.add(SummaryRecord.item(summary.key())));
            List<ItemPage.Entry> items = names.stream().map(name -> new ItemKey(namespace, name))
                    .filter(item -> caller.may(Role.READER, item.place()))
                    .flatMap(item -> view.findLast(item).filter(last -> last.action() != ReleaseEntry.Action.DELETED)
                            .map(current -> new ItemPage.Entry(item, current)).stream())
                    .toList();
            reported.put(namespace, adoptions(caller, stored, namespace, items, followers).toList());
        }
        return reported;
    }

    /** Returns the size of {@link #all} without decoding an item. */
    public int count(Caller caller, NamespaceName namespace) {
        ConfigView view = new ConfigView(store.view());
        return caller.may(Role.READER, AccessScope.of(namespace))
                ? Math.clamp(view.countItems(namespace), 0, MAX_ITEMS)
                : view.itemKeys(namespace, null, item -> caller.may(Role.READER, item.place()), MAX_ITEMS).size();
    }

    private Stream<ItemAdoption> adoptions(Caller caller, ReadView stored, NamespaceName namespace, ItemPage items) {
        return adoptions(caller, stored, namespace, items.items(), reports.followers(namespace));
    }

    private Stream<ItemAdoption> adoptions(Caller caller, ReadView stored, NamespaceName namespace,
            List<ItemPage.Entry> items,
            List<ConfigSubscriber> followers) {
        ConfigView view = new ConfigView(stored);
        Map<ItemName, Tally> tallies = tallies(caller, stored, namespace, items, followers);
        return items.stream().map(one -> {
            Tally tally = Objects.requireNonNull(tallies.get(one.item().name()));
            return new ItemAdoption(one.item(), one.current(), ItemNotes.read(stored, one.item()),
                    view.grayVersion(one.item()), tally.clients, tally.well, tally.failed, tally.example,
                    tally.states, tally.stateExample());
        });
    }

    private static List<LabelUse> labels(List<ItemAdoption> items) {
        Map<Map.Entry<String, String>, Integer> uses = new HashMap<>();
        items.forEach(one -> one.details().labels()
                .forEach((key, value) -> uses.merge(Map.entry(key, value), 1, Integer::sum)));
        // A data id is a name, and would crowd out the labels that group items.
        return uses.entrySet().stream().filter(use -> !use.getKey().getKey().startsWith("nacos/data-id"))
                .map(use -> new LabelUse(use.getKey().getKey(), use.getKey().getValue(), use.getValue()))
                .sorted(Comparator.comparingInt(LabelUse::items).reversed().thenComparing(LabelUse::key)
                        .thenComparing(LabelUse::value))
                .limit(MAX_LABELS).toList();
    }

    private Map<ItemName, Tally> tallies(Caller caller, ReadView view, NamespaceName namespace,
            List<ItemPage.Entry> items,
            List<ConfigSubscriber> followers) {
        Map<ItemName, Tally> tallies = new HashMap<>();
        items.forEach(one -> tallies.put(one.item().name(),
                new Tally(one.current().version(), new ConfigView(view).grayVersion(one.item()),
                        client -> client.isShownTo(caller, one.item()))));
        // Looking up thousands of instances pays only where the numbers become a finding.
        Set<ItemName> inNeed = followers.stream().filter(one -> !one.report().isApplied())
                .map(one -> one.report().item()).collect(Collectors.toSet());
        followers.forEach(follower -> {
            ItemName item = follower.report().item();
            Tally tally = tallies.get(item);
            if (tally != null && !(inNeed.contains(item) && reports.hasStopped(follower))) {
                tally.add(follower);
            }
        });
        forEach(view, SummaryRecord.keys(namespace), stored -> {
            ItemName item = SummaryRecord.item(stored.key());
            Tally tally = tallies.get(item);
            if (tally != null && reports.isOfOthers(stored)) {
                tally.add(RevisionsRecord.complete(view, new ItemKey(namespace, item), stored,
                        StatesRecord.readCounts(view, item, stored)));
            }
        });
        return tallies;
    }

    private static void forEach(ReadView view, KeyRange range, Consumer<KeyValue> use) {
        KeysRead read = view.read(range, READ_AT_ONCE);
        read.keys().forEach(use);
        while (read.more()) {
            read = view.read(range.after(read.keys().getLast().key()), READ_AT_ONCE);
            read.keys().forEach(use);
        }
    }

    /** The counts for one item. */
    private static final class Tally {
        private final long current;
        private final long gray;
        private final Predicate<Client> shown;
        private int clients;
        private int well;
        private int failed;
        private @Nullable Client example;
        private StateCounts states = StateCounts.NONE;
        private @Nullable Client stateExample;
        private final List<Client> notUsing = new ArrayList<>();
        private final Set<String> used = new HashSet<>();

        Tally(long current, OptionalLong gray, Predicate<Client> shown) {
            this.shown = shown;
            this.current = current;
            this.gray = gray.orElse(current);
        }

        /** The version of an aborted gray release is newer than the current one, but not live. */
        private boolean isLive(long version) {
            return version == current || version == gray;
        }

        void add(ConfigSubscriber follower) {
            ItemReport report = follower.report();
            clients++;
            failed += report.errors().isEmpty() ? 0 : 1;
            if (isLive(report.applied())) {
                well += report.isApplied() ? 1 : 0;
                states = states.plus(StateCounts.of(report));
            }
            consider(follower.named());
        }

        void add(DeliverySummary others) {
            clients += others.clients();
            for (Count count : others.versions()) {
                failed += count.failed();
                if (isLive(count.version())) {
                    well += count.applied();
                    states = states.plus(count.states());
                }
            }
            others.named().forEach(this::consider);
        }

        private void consider(Client client) {
            ItemReport report = client.report();
            report.properties().listed().stream().filter(one -> one.state() != DeliveryState.NOT_USED)
                    .forEach(one -> used.add(one.name()));
            if (!shown.test(client)) {
                return;
            }
            if (!report.errors().isEmpty()) {
                example = first(example, client);
            } else if (isLive(report.applied()) && report.state() == DeliveryState.NOT_USED) {
                notUsing.add(client);
            } else if (isLive(report.applied()) && StateCounts.of(report).notInEffect() > 0) {
                stateExample = first(stateExample, client);
            }
        }

        /** A shared property is unused only if no application uses it. */
        @Nullable
        Client stateExample() {
            return stateExample != null || states.inEffect() > 0
                    ? stateExample
                    : notUsing.stream().sorted(DeliverySummary.ORDER)
                            .map(one -> one.with(one.report().with(List.of(),
                                    PropertyStates.of(one.report().properties()
                                            .listed().stream().filter(property -> !used.contains(property.name()))
                                            .toList()))))
                            .filter(one -> one.report().state() == DeliveryState.NOT_USED).findFirst().orElse(null);
        }

        /** Keeps the first in order, so that every member returns the same example. */
        private static Client first(@Nullable Client kept, Client other) {
            return kept == null || DeliverySummary.ORDER.compare(other, kept) < 0 ? other : kept;
        }
    }
}
