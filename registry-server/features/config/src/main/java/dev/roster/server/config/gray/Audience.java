package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ClientKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that the percentages of a gray release reach. It is the same for all items of a group, so that no client gets
 * half of a change. They are chosen by name, because a hash may select none of a few instances, or all.
 *
 * @param step the step that it was chosen for; 0 before the first choice
 * @param clients by their names
 * @param percentage of all clients in addition, by a hash
 * @param known how many clients there were to choose from
 */
public record Audience(String group, int step, Set<String> clients, int percentage, int known) {
    /** Limit (Configuration): Instances that a percentage selects by name; it selects more by a hash. */
    private static final int MAX_CLIENTS = 50;

    public Audience {
        clients = Set.copyOf(clients);
    }

    /**
     * The healthy clients of an item.
     *
     * @param having the names of those that an earlier step has reached
     * @param silent whether none of those that were chosen has received the version without overriding it, or none gets requests
     * @param byHash whether names do not suffice: some are unknown, or only a new instance can try the version
     */
    record Candidates(List<Adoption.Client> clients, Set<String> having, boolean silent, boolean byHash) {}

    boolean includes(String client) {
        return clients.contains(client) || GrayStep.Bucket.of(group, client) < percentage;
    }

    /** Returns it widened to a step's share of each application. Below 100 %, that spares an instance of each, the same for all changes. */
    Audience widened(int toStep, int share, List<Candidates> items) {
        Set<ClientKey> all = items.stream().flatMap(one -> one.clients.stream()).map(Adoption.Client::key)
                .collect(Collectors.toSet());
        int present = all.size();
        Set<String> gone = new HashSet<>(clients);
        all.forEach(one -> gone.remove(one.client().value()));
        if (toStep == step && present < known && !gone.isEmpty() && clients.size() > 1) {
            // One may have been scaled away, and is replaced once. After that, the change may be what stops them.
            return this;
        }
        boolean byHash = share == 100 || present == 0 || present > MAX_CLIENTS
                || items.stream().anyMatch(Candidates::byHash);
        Audience next = new Audience(group, toStep,
                Stream.concat(clients.stream(), items.stream().filter(_ -> !byHash).flatMap(one -> one.having.stream()))
                        .distinct().limit(MAX_CLIENTS).collect(Collectors.toSet()),
                Math.max(byHash ? share : 0, percentage), present);
        // The clients of a profile's item also try the application's and the shared one.
        for (Candidates item : items.stream().sorted(Comparator.comparingInt(one -> one.clients.size())).toList()) {
            Collection<List<String>> applications = item.clients.stream()
                    .collect(Collectors.groupingBy(one -> Objects.requireNonNullElse(one.application(), ""),
                            TreeMap::new,
                            Collectors.mapping(one -> one.client().value(), Collectors.toList())))
                    .values();
            for (List<String> names : applications) {
                long wanted = (byHash ? 1L : Math.ceilDiv(share * names.size(), 100))
                        + (item.silent && count(names) > 0 ? 1 : 0);
                next = next.with(names, Math.min(wanted, names.size() - 1L));
            }
            next = next.with(applications.stream().flatMap(List::stream).toList(), 1);
        }
        return toStep == step && next.clients.equals(clients) && next.percentage == percentage ? this : next;
    }

    private long count(List<String> names) {
        return names.stream().filter(this::includes).count();
    }

    private Audience with(List<String> names, long wanted) {
        Set<String> chosen = new HashSet<>(clients);
        names.stream().sorted().limit(Math.max(1, names.size() - 1)).filter(name -> !includes(name))
                .sorted(Comparator.comparingInt((String name) -> GrayStep.Bucket.of(group, name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(Math.clamp(wanted - count(names), 0, MAX_CLIENTS - clients.size())).forEach(chosen::add);
        return new Audience(group, step, chosen, percentage, known);
    }
}
