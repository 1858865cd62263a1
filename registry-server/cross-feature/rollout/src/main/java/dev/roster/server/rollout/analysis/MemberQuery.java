package dev.roster.server.rollout.analysis;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** A request to all members, this one included. Thread-safe; blocks for at most two seconds. */
public final class MemberQuery {
    private static final int VERSION = 1;

    private final String subject;
    private final Peers peers;
    private final Predicate<String> reachable;
    private final BiConsumer<ValueReader, ValueWriter> handler;

    /** Registers the handler, which reads a request and writes the response. */
    public MemberQuery(String subject, Peers peers, Predicate<String> reachable,
            BiConsumer<ValueReader, ValueWriter> handler) {
        this.subject = subject;
        this.peers = peers;
        this.reachable = reachable;
        this.handler = handler;
        peers.answer(subject, this::respond);
    }

    /** The decoded responses, and the members that gave none. */
    public record Responses<T>(List<T> values, List<String> unheard) {}

    public <T> Responses<T> ask(Consumer<ValueWriter> encoder, Function<ValueReader, T> decoder) {
        ValueWriter writer = new ValueWriter(VERSION);
        encoder.accept(writer);
        byte[] request = writer.toBytes();
        Set<String> unheard = new TreeSet<>();
        Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
        for (String member : peers.others()) {
            if (reachable.test(member)) {
                asked.put(member, peers.ask(member, subject, request));
            } else {
                unheard.add(member);
            }
        }
        asked.put(peers.self(), CompletableFuture.completedFuture(respond(request)));
        List<T> values = new ArrayList<>();
        asked.forEach((member, response) -> {
            try {
                values.add(decoder.apply(new ValueReader(Outcome.await(response), VERSION)));
            } catch (StoreException | CorruptStateException e) {
                unheard.add(member);
            }
        });
        return new Responses<>(values, List.copyOf(unheard));
    }

    /** Sends a message without waiting for the other members, which may miss it. */
    void tell(Consumer<ValueWriter> encoder) {
        ValueWriter writer = new ValueWriter(VERSION);
        encoder.accept(writer);
        byte[] message = writer.toBytes();
        peers.others().stream().filter(reachable).forEach(member -> {
            var _ = peers.ask(member, subject, message);
        });
        respond(message);
    }

    private byte[] respond(byte[] request) {
        ValueWriter response = new ValueWriter(VERSION);
        handler.accept(new ValueReader(request, VERSION), response);
        return response.toBytes();
    }

    public static ValueWriter writeService(ValueWriter writer, ServiceKey service) {
        return writer.text(service.namespace().value()).text(service.name().value());
    }

    public static ServiceKey readService(ValueReader reader) {
        return new ServiceKey(new NamespaceName(reader.text("namespace")), new ServiceName(reader.text("service")));
    }
}
