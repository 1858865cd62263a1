package dev.roster.server.inventory;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.MemberReply.Status;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks all members for a value, within two seconds. Concurrent callers share the request to a member, because responses
 * can be large. Bytes after the known fields are ignored, so that later versions may add some. Thread-safe.
 */
final class MemberSurvey<T> {
    private static final int VERSION = 1;

    private final String subject;
    private final Peers peers;
    private final ClusterView cluster;
    private final Supplier<T> own;
    private final Function<ValueReader, T> decoder;

    /** By member. Guarded by this. */
    private final Map<String, CompletableFuture<T>> inFlight = new HashMap<>();

    /** The status of every member, and the values of those that responded. */
    record Result<T>(List<MemberReply> members, SortedMap<String, T> values) {}

    /** Registers the handler for requests from other members. */
    MemberSurvey(String subject, Peers peers, ClusterView cluster, Supplier<T> own, BiConsumer<T, ValueWriter> encoder,
            Function<ValueReader, T> decoder) {
        this.subject = subject;
        this.peers = peers;
        this.cluster = cluster;
        this.own = own;
        this.decoder = decoder;
        peers.answer(subject, _ -> {
            ValueWriter writer = new ValueWriter(VERSION);
            encoder.accept(own.get(), writer);
            return writer.toBytes();
        });
    }

    Result<T> ask() {
        List<ClusterMember> others = cluster.state().members().stream().filter(one -> !one.id().equals(peers.self()))
                .toList();
        Map<String, CompletableFuture<T>> asked = new HashMap<>();
        others.stream().filter(ClusterMember::reachable).forEach(one -> asked.put(one.id(), request(one.id())));

        SortedMap<String, T> values = new TreeMap<>(Map.of(peers.self(), own.get()));
        List<MemberReply> replies = new ArrayList<>(List.of(new MemberReply(peers.self(), Status.RESPONDED)));
        for (ClusterMember member : others) {
            CompletableFuture<T> response = asked.get(member.id());
            boolean responded = response != null && response.handle((_, failure) -> failure == null).join();
            if (response != null && responded) {
                values.put(member.id(), response.join());
            }
            replies.add(new MemberReply(member.id(), responded ? Status.RESPONDED : Status.NO_RESPONSE));
        }
        replies.sort(Comparator.comparing(MemberReply::member));
        return new Result<>(List.copyOf(replies), values);
    }

    /** Reads a count and that many elements. */
    static <E> List<E> readList(ValueReader reader, String field, Supplier<E> element) {
        List<E> all = new ArrayList<>();
        for (int left = reader.count(field); left > 0; left--) {
            all.add(element.get());
        }
        return all;
    }

    private synchronized CompletableFuture<T> request(String member) {
        CompletableFuture<T> running = inFlight.get(member);
        if (running != null && !running.isDone()) {
            return running;
        }
        CompletableFuture<T> request = peers.ask(member, subject, new byte[0])
                .thenApply(bytes -> decoder.apply(new ValueReader(bytes, VERSION)));
        inFlight.put(member, request);
        var _ = request.whenComplete((_, _) -> forget(member, request));
        return request;
    }

    private synchronized void forget(String member, CompletableFuture<T> request) {
        inFlight.remove(member, request);
    }
}
