package dev.roster.server.api.config;

import dev.roster.api.config.FormerClient;
import dev.roster.server.config.check.ItemReaders.Leftover;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks up properties in the table of {@link FormerClient}, which the checks themselves do not know. */
final class Leftovers {

    /** One instance for each client, so that a check asks each reader only once. */
    private static final Map<FormerClient, Predicate<String>> SHOWS = Arrays.stream(FormerClient.values())
            .collect(Collectors.toUnmodifiableMap(client -> client,
                    client -> name -> name.startsWith(client.prefix()) && !FormerClient.isOfSpringCloud(name)));
    private static final Predicate<String> SHOWS_ANY = SHOWS.values().stream().reduce(_ -> false, Predicate::or);

    private Leftovers() {}

    static Optional<Leftover> find(String property) {
        return FormerClient.of(property)
                .map(client -> new Leftover(client.title(), client.replacement(property).orElseThrow(),
                        FormerClient.isOfSpringCloud(property) ? SHOWS_ANY : SHOWS.getOrDefault(client, SHOWS_ANY)));
    }
}
