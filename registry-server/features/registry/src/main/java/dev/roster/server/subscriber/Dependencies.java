package dev.roster.server.subscriber;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import dev.roster.server.subscriber.ClusterSubscribers.Subscriber;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the graph of who subscribes to which service in a namespace; each member counts its own streams. Thread-safe;
 * blocks for at most two seconds on other members.
 */
public final class Dependencies {
    /** Maximum number of dependencies per response, also between members: a few hundred kilobytes. */
    private static final int MAX_DEPENDENCIES = 10_000;

    private static final String SUBJECT = "dependencies";
    private static final int VERSION = 1;

    private final Subscribers own;
    private final HealthSurvey survey;
    private final ProtocolReaders readers;
    private final Peers peers;

    /** Registers the handler for requests from other members. */
    public Dependencies(Subscribers own, ProtocolReaders readers, HealthSurvey survey, Peers peers) {
        this.readers = readers;
        this.own = own;
        this.survey = survey;
        this.peers = peers;
        peers.answer(SUBJECT, this::answer);
    }

    /**
     * Lists the subscribers of the services that the caller may read. A stream from a service that it may not read is
     * attributed to the stream's caller, which the subscriber list reveals too.
     *
     * @param around limits the graph to this service's subscribers and subscriptions; null for all
     */
    public Graph list(Caller caller, NamespaceName namespace, @Nullable ServiceName around, int limit) {
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        if (around != null) {
            caller.require(Role.READER, new ServiceKey(namespace, around).place());
        }
        InvalidArgumentException.checkRange("limit", limit, 1, MAX_DEPENDENCIES);
        Set<String> unheard = new TreeSet<>();
        CompletableFuture<ProtocolReaders.Usage> requested = readers.usage(namespace, List.of());
        String center = around == null ? null : around.value();
        List<Map<Streams, Integer>> told = askAll(namespace, center, unheard);
        ProtocolReaders.Usage usage = Outcome.await(requested);
        unheard.addAll(usage.unheard());
        told.add(countProtocolClients(namespace, center, usage));
        Predicate<String> readable = name -> caller.may(Role.READER,
                AccessScope.of(AccessScope.Kind.SERVICES, namespace, name));
        Map<Dependency, Integer> all = new TreeMap<>(Dependency.ORDER);
        told.forEach(member -> member.forEach((streams, count) -> {
            if (readable.test(streams.service())) {
                all.merge(streams.shown(readable), count, Integer::sum);
            }
        }));
        return new Graph(all.entrySet().stream().limit(limit).map(Map.Entry::copyOf).toList(),
                all.size() <= limit && usage.complete()
                        && told.stream().allMatch(member -> member.size() <= MAX_DEPENDENCIES),
                List.copyOf(unheard), originalNames(namespace, usage));
    }

    /** A registration decides the name. Only its subscribers know that of a service which was never registered. */
    private Map<String, String> originalNames(NamespaceName namespace, ProtocolReaders.Usage usage) {
        Map<String, String> names = new HashMap<>(usage.originalNames());
        survey.byName(namespace)
                .forEach(service -> names.compute(service.key().name().value(), (_, _) -> service.originalName()));
        return names;
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private Map<Streams, Integer> countProtocolClients(NamespaceName namespace, @Nullable String around,
            ProtocolReaders.Usage usage) {
        if (usage.clients().isEmpty()) {
            return Map.of();
        }
        StreamOrigins origins = new StreamOrigins(survey.byName(namespace), usage.clients().values().stream()
                .flatMap(Collection::stream).map(ProtocolReads.Client::address).collect(Collectors.toSet()));
        Map<Streams, Integer> counts = new HashMap<>();
        usage.clients().forEach((service, clients) -> clients.stream()
                .map(client -> new Streams(origins.find(client, service).orElse(null), client.user(), service))
                .filter(alike -> alike.touches(around)).forEach(alike -> counts.merge(alike, 1, Integer::sum)));
        return counts;
    }

    private List<Map<Streams, Integer>> askAll(NamespaceName namespace, @Nullable String around, Set<String> unheard) {
        byte[] question = new ValueWriter(VERSION).text(namespace.value()).optionalText(around).toBytes();
        Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
        peers.others().forEach(member -> asked.put(member, peers.ask(member, SUBJECT, question)));
        List<Map<Streams, Integer>> told = new ArrayList<>(List.of(count(namespace, around)));
        asked.forEach((member, answer) -> {
            try {
                told.add(decode(Outcome.await(answer)));
            } catch (StoreException | CorruptStateException e) {
                unheard.add(member);
            }
        });
        return told;
    }

    /** Counts this member's streams. One entry more than {@link #MAX_DEPENDENCIES} signals truncation. */
    private Map<Streams, Integer> count(NamespaceName namespace, @Nullable String around) {
        StreamOrigins origins = StreamOrigins.of(survey.byName(namespace),
                own.followed(namespace).stream().flatMap(service -> own.of(service).stream()));
        Map<Streams, Integer> counts = new HashMap<>();
        for (ServiceKey service : own.followed(namespace)) {
            for (Subscriber stream : own.of(service)) {
                Streams alike = new Streams(origins.find(stream).orElse(null), stream.caller(), service.name().value());
                if (alike.touches(around)) {
                    counts.merge(alike, 1, Integer::sum);
                }
                if (counts.size() > MAX_DEPENDENCIES) {
                    return counts;
                }
            }
        }
        return counts;
    }

    private byte[] answer(byte[] question) {
        ValueReader reader = new ValueReader(question, VERSION);
        Map<Streams, Integer> counts = count(new NamespaceName(reader.text("namespace")),
                reader.optionalText("around"));
        reader.end();
        ValueWriter writer = new ValueWriter(VERSION).count(counts.size());
        counts.forEach((streams, count) -> writer.optionalText(streams.origin()).text(streams.caller())
                .text(streams.service()).number(count));
        return writer.toBytes();
    }

    private static Map<Streams, Integer> decode(byte[] answer) {
        ValueReader reader = new ValueReader(answer, VERSION);
        Map<Streams, Integer> counts = new HashMap<>();
        for (int left = reader.count("dependencies"); left > 0; left--) {
            counts.put(new Streams(reader.optionalText("origin"), reader.text("caller"), reader.text("service")),
                    Math.toIntExact(reader.number("streams")));
        }
        reader.end();
        return counts;
    }

    /** A group of streams. The origin is the subscribing service, null if unknown. */
    private record Streams(@Nullable String origin, String caller, String service) {

        boolean touches(@Nullable String around) {
            return around == null || around.equals(origin) || around.equals(service);
        }

        Dependency shown(Predicate<String> readable) {
            return origin != null && readable.test(origin)
                    ? new Dependency(origin, true, service)
                    : new Dependency(caller, false, service);
        }
    }

    /**
     * An edge from a subscriber to a service.
     *
     * @param follower the subscribing service, or else a caller
     * @param registered whether the subscriber is a service
     * @param service the watched service
     */
    public record Dependency(String follower, boolean registered, String service) {
        private static final Comparator<Dependency> ORDER = Comparator.comparing(Dependency::service)
                .thenComparing(Dependency::follower).thenComparing(Dependency::registered);
    }

    /**
     * The dependency graph.
     *
     * @param streams each dependency with the number of its streams, by service and follower
     * @param complete false if there are more
     * @param unheard ids of the members that did not respond
     * @param originalNames by service; not limited to those that the caller may read
     */
    public record Graph(List<Map.Entry<Dependency, Integer>> streams, boolean complete, List<String> unheard,
            Map<String, String> originalNames) {}
}
