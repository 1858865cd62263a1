package dev.roster.controller;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigSummary;
import dev.roster.client.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Polls the versions of the selected items of one Roster namespace. A watch stream would deliver all their contents at
 * once. ConfigMaps and Secrets share the poll, so that both see a change set at the same time.
 */
final class ItemVersions {
    static final Duration POLL = Duration.ofSeconds(2);
    private static final int MAX_NAME = 128;

    /** The number alone is used again after a restore, and in other namespaces. */
    record Version(long number, String contentHash, Instant publishedAt) {
        static Version of(ConfigItem item) {
            return new Version(item.version(), item.contentHash(), item.publishedAt());
        }
    }

    private static final class Subscription {
        final List<String> patterns;
        final Consumer<String> listener;
        Map<String, Version> seen = Map.of();

        Subscription(List<String> patterns, Consumer<String> listener) {
            this.patterns = patterns;
            this.listener = listener;
        }
    }

    private final Function<PageRequest, Page<ConfigSummary>> list;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private volatile Map<String, Version> versions = Map.of();

    ItemVersions(Function<PageRequest, Page<ConfigSummary>> list) {
        this.list = list;
    }

    /** The listener gets the name of each matching item that appears, changes or disappears. */
    void subscribe(List<String> patterns, Consumer<String> listener) {
        subscriptions.add(new Subscription(patterns, listener));
    }

    Optional<Version> find(String name) {
        return Optional.ofNullable(versions.get(name));
    }

    /** Called by one thread at a time. */
    void poll() {
        List<Subscription> current = List.copyOf(subscriptions);
        List<String> patterns = current.stream().flatMap(one -> one.patterns.stream()).distinct().toList();
        Map<String, Version> now = new HashMap<>();
        read(patterns).filter(item -> Names.matches(patterns, item.name())).forEach(
                item -> now.put(item.name(), new Version(item.version(), item.contentHash(), item.publishedAt())));
        versions = now;
        for (Subscription one : current) {
            Map<String, Version> before = one.seen;
            one.seen = now;
            Stream.concat(before.keySet().stream(), now.keySet().stream()).distinct().sorted()
                    .filter(name -> Names.matches(one.patterns, name)
                            && !find(name).equals(Optional.ofNullable(before.get(name))))
                    .forEach(one.listener);
        }
    }

    /** One request is enough, unless the namespace has many items. */
    private Stream<ConfigSummary> read(List<String> patterns) {
        List<String> prefixes = patterns.stream().map(pattern -> pattern.replace("*", ""))
                .filter(prefix -> prefix.length() <= MAX_NAME).distinct().toList();
        if (prefixes.size() > 1) {
            Page<ConfigSummary> page = list.apply(PageRequest.first().withLimit(RosterReads.PAGE));
            if (page.nextCursor() == null) {
                return page.items().stream();
            }
        }
        return prefixes.stream().flatMap(prefix -> RosterReads.all(prefix, list));
    }
}
