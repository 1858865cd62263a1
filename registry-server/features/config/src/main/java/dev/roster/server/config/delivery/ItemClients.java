package dev.roster.server.config.delivery;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists an item's subscribers: all that report to this member, and those in other members' summaries. Thread-safe. */
public final class ItemClients {

    /** Maximum applications in a response. */
    public static final int MAX_CLIENTS = 1000;

    private static final int MAX_APPLICATIONS = 50;

    private final Store store;
    private final DeliveryReports reports;

    public ItemClients(Store store, DeliveryReports reports) {
        this.store = store;
        this.reports = reports;
    }

    /**
     * Lists the subscribers of an item.
     *
     * @param contains case-insensitive substring of the registry id, or of the service, client or application name; empty for any
     * @param version the version that they use, 0 for none; null for any
     * @param limit most of them wanted, 1 to {@value #MAX_CLIENTS}
     * @throws dev.roster.server.config.ConfigException.ItemNotFoundException if there is no such item
     */
    public Named list(Caller caller, ItemKey item, String contains, @Nullable Long version, int limit) {
        caller.require(Role.READER, item.place());
        if (limit < 1 || limit > MAX_CLIENTS) {
            throw new InvalidArgumentException("limit", limit, "1 to " + MAX_CLIENTS);
        }
        ReadView view = store.view();
        long current = new ConfigView(view).getRelease(item).entry().version();
        List<DeliverySummary> others = reports.toldByOthers(view, item);
        List<ConfigSubscriber> own = own(item);
        Map<ClientKey, Client> all = new HashMap<>();
        own.forEach(one -> all.put(one.all().key(), one.named()));
        // A client that switched members is known to both for a while.
        others.forEach(other -> other.named().forEach(one -> all.merge(one.key(), one,
                (first, second) -> first.reportedAt().isBefore(second.reportedAt()) ? second : first)));
        String text = contains.strip().toLowerCase(Locale.ROOT);
        List<Client> found = all.values().stream()
                .filter(one -> version == null || one.report().applied() == version)
                .filter(one -> has(one, text) && one.isShownTo(caller, item))
                .sorted(DeliverySummary.ORDER).toList();
        int clients = own.size() + others.stream().mapToInt(DeliverySummary::clients).sum();
        List<Client> named = found.stream().limit(limit).toList();
        ClientProfiles profiles = new ClientProfiles(caller, item.namespace());
        own.forEach(one -> profiles.add(one.all()));
        profiles.addTold(view, others.stream().flatMap(other -> other.named().stream()).toList());
        return new Named(view.revision().value(), item, current, clients, named,
                named.stream().map(Client::key).collect(Collectors.toMap(client -> client, profiles::of)),
                named.stream().map(Client::key).filter(profiles::hasHidden).collect(Collectors.toSet()),
                areAllNamed(others) && found.size() <= limit);
    }

    /** Returns the applications and profiles among an item's subscribers, the most frequent first; none for a new item. */
    public Readers readers(Caller caller, ItemKey item) {
        Named clients;
        try {
            clients = list(caller, item, "", null, MAX_CLIENTS);
        } catch (ItemNotFoundException e) {
            return new Readers(List.of(), List.of(), true, true, false);
        }
        Map<Reader, Integer> counts = new LinkedHashMap<>();
        Set<Reader> partial = new HashSet<>();
        for (Client client : clients.named()) {
            String application = client.application();
            if (application != null) {
                Reader reader = new Reader(application, clients.profiles().getOrDefault(client.key(), List.of()));
                counts.merge(reader, 1, Integer::sum);
                if (clients.withHiddenProfiles().contains(client.key())) {
                    partial.add(reader);
                }
            }
        }
        List<Reader> all = counts.entrySet().stream().sorted(Map.Entry.<Reader, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey).toList();
        boolean allHaveNames = clients.named().stream().allMatch(one -> one.application() != null);
        return new Readers(all.stream().map(Reader::application).toList(),
                all.stream().filter(one -> !partial.contains(one)).toList(),
                partial.isEmpty() && allHaveNames, allHaveNames, !clients.complete());
    }

    /**
     * The applications that subscribe to an item.
     *
     * @param known the applications whose profiles are all visible to the caller
     * @param complete whether these cover every listed subscriber
     * @param allNamed whether every listed subscriber names its application
     * @param sample whether there are more subscribers than were listed
     */
    public record Readers(List<String> applications, List<Reader> known, boolean complete, boolean allNamed,
            boolean sample) {}

    /** An application that subscribes to an item, with its profiles ordered by name. */
    public record Reader(String application, List<String> profiles) {}

    /** Returns as many subscribers as can be listed; none for an item that does not exist. */
    public List<Client> listed(Caller caller, ItemKey item) {
        return new ConfigView(store.view()).currentSince(item).isEmpty()
                ? List.of()
                : list(caller, item, "", null, MAX_CLIENTS).named();
    }

    /** Counts an item's listed subscribers by application, for the most frequent ones. */
    public Map<String, Integer> byApplication(Caller caller, ItemKey item) {
        return listed(caller, item).stream()
                .flatMap(one -> Stream.ofNullable(one.application()))
                .collect(Collectors.toMap(name -> name, _ -> 1, Integer::sum)).entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed()).limit(MAX_APPLICATIONS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Integer::sum, TreeMap::new));
    }

    /** Counts an item's subscribers on all members that may not read secrets, by application; an empty name for none. */
    public SortedMap<String, Integer> withoutSecrets(Caller caller, ItemKey item) {
        caller.require(Role.READER, item.place());
        SortedMap<String, Integer> clients = reports.withoutSecrets(Set.of(item)).getOrDefault(item, new TreeMap<>());
        ReadView view = store.view();
        view.read(SummaryRecord.keys(item), Integer.MAX_VALUE).keys().stream().filter(reports::isOfOthers)
                .flatMap(summary -> view.find(MaskedRecord.key(summary.key())).stream())
                .forEach(stored -> MaskedRecord.addTo(clients, stored.value()));
        return clients;
    }

    /** Returns the names that an item's subscribers are known by. Checks no access. */
    public Names names(ItemKey item) {
        List<DeliverySummary> others = reports.toldByOthers(store.view(), item);
        Set<String> names = Stream.concat(own(item).stream().map(ConfigSubscriber::named),
                others.stream().flatMap(other -> other.named().stream()))
                .flatMap(one -> Stream.of(one.id(), one.client().value())).collect(Collectors.toSet());
        return new Names(names, areAllNamed(others));
    }

    private List<ConfigSubscriber> own(ItemKey item) {
        return reports.followers(item.namespace()).stream().filter(one -> one.report().item().equals(item.name()))
                .toList();
    }

    private static boolean areAllNamed(List<DeliverySummary> others) {
        return others.stream().allMatch(other -> other.clients() == other.named().size());
    }

    private static boolean has(Client one, String text) {
        return Stream.of(one.instance(), one.service(), one.client().value(), one.application())
                .anyMatch(name -> name != null && name.toLowerCase(Locale.ROOT).contains(text));
    }

    /**
     * The names of an item's subscribers.
     *
     * @param known their registry ids and client names
     * @param complete whether these are all; other members share only a sample of their clients
     */
    public record Names(Set<String> known, boolean complete) {}

    /**
     * The subscribers of an item.
     *
     * @param revision the store revision that this shows
     * @param item the item
     * @param version its current version
     * @param clients the total number of subscribers, ignoring filters
     * @param named the matching subscribers: by state, the most urgent first, then by id
     * @param profiles each one's profiles, inferred from its subscriptions
     * @param withHiddenProfiles those that have further profiles, which the caller may not see
     * @param complete whether these are all matches; other members share only a sample of their clients
     */
    public record Named(long revision, ItemKey item, long version, int clients, List<Client> named,
            Map<ClientKey, List<String>> profiles, Set<ClientKey> withHiddenProfiles, boolean complete) {
        public Named {
            named = List.copyOf(named);
            profiles = Map.copyOf(profiles);
            withHiddenProfiles = Set.copyOf(withHiddenProfiles);
        }
    }
}
