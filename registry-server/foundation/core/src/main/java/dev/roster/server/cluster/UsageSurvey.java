package dev.roster.server.cluster;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the resource usage and limits of all members in parallel. Thread-safe. */
public final class UsageSurvey {

    private static final String SUBJECT = "cluster/usage";

    private final Peers peers;
    private final Supplier<Usage> own;

    /** @param own measures this member */
    public UsageSurvey(Peers peers, Supplier<Usage> own) {
        this.peers = peers;
        this.own = own;
    }

    /** Starts serving the other members' requests. */
    public void open() {
        peers.answer(SUBJECT, _ -> own.get().encode());
    }

    /** Returns this member's usage. */
    public Usage own() {
        return own.get();
    }

    /**
     * Returns the members' usage, ordered by id, within two seconds. Members known to be unreachable are not waited
     * for; they are omitted, as are those that do not support the request.
     */
    public Map<String, Usage> ask(ClusterView.ClusterState cluster) {
        Map<String, CompletableFuture<Optional<Usage>>> asked = new TreeMap<>();
        for (ClusterView.ClusterMember member : cluster.members()) {
            if (member.reachable() && !member.id().equals(peers.self())) {
                asked.put(member.id(), peers.ask(member.id(), SUBJECT, new byte[0])
                        .thenApply(answer -> Optional.of(Usage.decode(answer))).exceptionally(_ -> Optional.empty()));
            }
        }
        Map<String, Usage> answers = new TreeMap<>(Map.of(peers.self(), own.get()));
        asked.forEach((member, answer) -> answer.join().ifPresent(usage -> answers.put(member, usage)));
        return answers;
    }

    /** The usage and limit of one resource. */
    public record Level(long used, long limit) {}

    /**
     * The resource usage of one member.
     *
     * @param revision the last one that it has applied
     * @param heap bytes of the heap
     * @param state bytes of keys, values and leases
     * @param streams open streams of changes
     * @param diskFreeBytes free space on the disk of its log
     * @param diskFull whether it rejects new data for lack of disk space
     * @param missingMasterKeys ids of those that stored secrets need and it lacks; null if not reported
     * @param keyServiceFailure why a key management service fails for one of them, or null
     */
    public record Usage(long revision, Level heap, Level state, Level streams, long diskFreeBytes, boolean diskFull,
            @Nullable List<String> missingMasterKeys, @Nullable String keyServiceFailure) {

        private static final int VERSION = 1;

        private byte[] encode() {
            ValueWriter writer = new ValueWriter(VERSION).number(revision);
            List.of(heap, state, streams).forEach(level -> writer.number(level.used()).number(level.limit()));
            writer.number(diskFreeBytes).flag(diskFull);
            if (missingMasterKeys != null) {
                writer.texts(missingMasterKeys).text(Objects.requireNonNullElse(keyServiceFailure, ""));
            }
            return writer.toBytes();
        }

        /** Ignores what follows the known fields, so that later versions may add some. */
        private static Usage decode(byte[] answer) {
            ValueReader reader = new ValueReader(answer, VERSION);
            return new Usage(reader.number("revision"), level(reader, "heap"), level(reader, "state"),
                    level(reader, "streams"), reader.number("diskFreeBytes"), reader.flag("diskFull"),
                    reader.atEnd() ? null : reader.texts("missingMasterKeys"),
                    optionalText(reader, "keyServiceFailure"));
        }

        private static @Nullable String optionalText(ValueReader reader, String field) {
            String text = reader.atEnd() ? "" : reader.text(field);
            return text.isEmpty() ? null : text;
        }

        private static Level level(ValueReader reader, String field) {
            return new Level(reader.number(field), reader.number(field));
        }
    }
}
