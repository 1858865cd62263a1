package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers clients' profiles from their subscriptions: an {@code orders} client that subscribes to {@code orders-eu} has
 * the profile {@code eu}. Only items that the caller may read count. Used for one response.
 */
final class ClientProfiles {
    private static final String SHARED = "application";

    /** Spring's profile when none is active. */
    private static final String DEFAULT_PROFILE = "default";

    /** Maximum summaries read per application: 20 profiles on five members. */
    private static final int MAX_SUMMARIES = 100;

    private final Caller caller;
    private final NamespaceName namespace;
    private final Map<ClientKey, SortedSet<String>> profiles = new HashMap<>();
    private final Map<ClientKey, Set<String>> includingHidden = new HashMap<>();

    ClientProfiles(Caller caller, NamespaceName namespace) {
        this.caller = caller;
        this.namespace = namespace;
    }

    /** Adds a report that this member received. */
    void add(ClientReport report) {
        report.items().forEach(item -> note(report.key(), item.item()));
    }

    /** Adds the clients of other members from their shared summaries. */
    void addTold(ReadView view, List<Client> clients) {
        for (String prefix : clients.stream().flatMap(client -> prefixes(client.application())).distinct().toList()) {
            for (KeyValue stored : view.read(SummaryRecord.keys(namespace, prefix), MAX_SUMMARIES).keys()) {
                ItemName item = SummaryRecord.item(stored.key());
                SummaryRecord.read(item, stored).named().forEach(one -> note(one.key(), item));
            }
        }
    }

    /** Returns a client's profiles sorted by name; reports do not include the activation order. */
    List<String> of(ClientKey client) {
        SortedSet<String> known = profiles.get(client);
        return known == null ? List.of() : List.copyOf(known);
    }

    /** Returns whether a client has a profile that only items which the caller may not read reveal. */
    boolean hasHidden(ClientKey client) {
        return includingHidden.getOrDefault(client, Set.of()).size() > of(client).size();
    }

    private void note(ClientKey client, ItemName item) {
        String application = client.application();
        String name = item.value();
        if (!name.equals(application)) {
            prefixes(application).filter(name::startsWith).findFirst().map(prefix -> name.substring(prefix.length()))
                    .filter(profile -> !profile.equals(DEFAULT_PROFILE))
                    .ifPresent(profile -> {
                        includingHidden.computeIfAbsent(client, _ -> new HashSet<>()).add(profile);
                        if (caller.may(Role.READER, new ItemKey(namespace, item).place())) {
                            profiles.computeIfAbsent(client, _ -> new TreeSet<>()).add(profile);
                        }
                    });
        }
    }

    private static Stream<String> prefixes(@Nullable String application) {
        return Stream.concat(Stream.ofNullable(application), Stream.of(SHARED)).map(base -> base + "-");
    }
}
