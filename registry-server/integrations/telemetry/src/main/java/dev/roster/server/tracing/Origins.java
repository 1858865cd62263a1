package dev.roster.server.tracing;

import dev.roster.server.cluster.Peers;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Remembers the traces of this member's commits, and asks other members for the rest. Thread-safe. */
final class Origins {
    private static final String SUBJECT = "trace-origin";
    private static final int VERSION = 1;
    private static final int MAX_KNOWN = 20_000;

    private final Peers peers;
    private final LinkedHashMap<Long, Origin> known = new LinkedHashMap<>();

    /** Registers the handler for requests from other members. */
    Origins(Peers peers) {
        this.peers = peers;
        peers.answer(SUBJECT, question -> {
            Optional<Origin> found = known(new ValueReader(question, VERSION).number("revision"));
            ValueWriter answer = new ValueWriter(VERSION).flag(found.isPresent());
            found.ifPresent(origin -> answer.text(origin.traceId()).text(origin.spanId()));
            return answer.toBytes();
        });
    }

    synchronized void put(long revision, Origin origin) {
        known.put(revision, origin);
        if (known.size() > MAX_KNOWN) {
            known.pollFirstEntry();
        }
    }

    private synchronized Optional<Origin> known(long revision) {
        return Optional.ofNullable(known.get(revision));
    }

    /** Returns the origin of a revision from the first member that knows it, empty if none does. Never fails. */
    CompletableFuture<Optional<Origin>> find(long revision) {
        Optional<Origin> own = known(revision);
        if (own.isPresent()) {
            return CompletableFuture.completedFuture(own);
        }
        byte[] question = new ValueWriter(VERSION).number(revision).toBytes();
        CompletableFuture<Optional<Origin>> found = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(peers.others().stream()
                .map(member -> peers.ask(member, SUBJECT, question).thenAccept(answer -> {
                    ValueReader reader = new ValueReader(answer, VERSION);
                    if (reader.flag("known")) {
                        found.complete(Optional.of(new Origin(reader.text("traceId"), reader.text("spanId"))));
                    }
                })).toArray(CompletableFuture<?>[]::new)).whenComplete((_, _) -> found.complete(Optional.empty()));
        return found;
    }
}
