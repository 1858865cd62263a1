package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A summary of one member's reports on one item, small enough to replicate.
 *
 * @param clients how many applications subscribe to the item
 * @param versions counts per version, newest first
 * @param named a sample of the applications, first those that have not applied the current version
 */
record DeliverySummary(int clients, List<Count> versions, List<Client> named) {

    /** Maximum versions in a shared summary; the rest count only in {@code clients}. */
    static final int MAX_VERSIONS = 50;

    /** Maximum applications in a shared summary, and maximum errors for each. */
    static final int MAX_SHARED_NAMES = 30;
    static final int MAX_SHARED_ERRORS = 3;

    /** Maximum size of all property lists in a shared summary, divided evenly among its applications. */
    static final int MAX_SHARED_PROPERTY_CHARACTERS = 36_000;

    static final DeliverySummary EMPTY = new DeliverySummary(0, List.of(), List.of());

    /** By state, the most urgent first, then by id. */
    static final Comparator<Client> ORDER = Comparator.comparing((Client one) -> one.report().state())
            .thenComparing(Client::id).thenComparing(Client::client);

    DeliverySummary {
        versions = List.copyOf(versions);
        named = List.copyOf(named);
    }

    /** Summarizes the reports on an item, given its current version. */
    static DeliverySummary of(List<ConfigSubscriber> followers, long currentVersion, ClientHealth health) {
        Map<Long, Count> counts = new TreeMap<>(Comparator.reverseOrder());
        for (ConfigSubscriber follower : followers) {
            ItemReport report = follower.report();
            int applied = report.isApplied() ? 1 : 0;
            int failed = report.errors().isEmpty() ? 0 : 1;
            int ill = follower.isWell(health) ? 0 : 1;
            counts.merge(report.applied(), new Count(report.applied(), 1, applied, 0, 0, ill, StateCounts.of(report)),
                    Count::plus);
            counts.merge(report.fetched(), new Count(report.fetched(), 0, 0, 1, failed, 0), Count::plus);
        }
        List<Client> behind = followers.stream().filter(one -> one.report().isBehind(currentVersion))
                .map(ConfigSubscriber::named).sorted(ORDER).limit(DeliveryReports.MAX_PENDING).toList();
        List<Client> others = behind.size() >= MAX_SHARED_NAMES
                ? List.of()
                : first(followers.stream().filter(one -> !one.report().isBehind(currentVersion)),
                        MAX_SHARED_NAMES - behind.size());
        return new DeliverySummary(followers.size(), List.copyOf(counts.values()),
                Stream.concat(behind.stream(), others.stream()).toList());
    }

    /** Returns the first in order, without sorting thousands for a few. */
    private static List<Client> first(Stream<ConfigSubscriber> followers, int most) {
        PriorityQueue<Client> first = new PriorityQueue<>(ORDER.reversed());
        followers.forEach(one -> {
            first.add(one.named());
            if (first.size() > most) {
                first.remove();
            }
        });
        return first.stream().sorted(ORDER).toList();
    }

    List<String> applications() {
        return named.stream().flatMap(one -> Stream.ofNullable(one.application())).distinct().toList();
    }

    boolean isEmpty() {
        return clients == 0;
    }

    /** Returns the truncated form that is shared with other members. */
    DeliverySummary shared() {
        List<Count> kept = versions.stream()
                .sorted(Comparator.comparingInt((Count count) -> count.clients() + count.fetched()).reversed())
                .limit(MAX_VERSIONS).sorted(Comparator.comparingLong(Count::version).reversed()).toList();
        List<Client> sample = named.stream().limit(MAX_SHARED_NAMES).toList();
        return new DeliverySummary(clients, kept,
                sample.stream().map(one -> shortened(one, MAX_SHARED_PROPERTY_CHARACTERS / sample.size())).toList());
    }

    private static Client shortened(Client one, int propertyCharacters) {
        ItemReport report = one.report();
        return one.with(report.with(report.errors().stream().limit(MAX_SHARED_ERRORS).toList(),
                report.properties().cutTo(propertyCharacters)));
    }

    /** Merges this with another member's summary. */
    DeliverySummary plus(DeliverySummary other) {
        Map<Long, Count> counts = new TreeMap<>(Comparator.reverseOrder());
        versions.forEach(count -> counts.put(count.version(), count));
        other.versions.forEach(count -> counts.merge(count.version(), count, Count::plus));
        List<Client> all = new ArrayList<>(named);
        all.addAll(other.named);
        all.sort(ORDER);
        return new DeliverySummary(clients + other.clients, List.copyOf(counts.values()), all);
    }
}
