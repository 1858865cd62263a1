package dev.roster.server.store.raft.health;

import dev.roster.server.store.Key;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of a {@link StateComparison}. Readers ignore what follows the known fields, so later versions may add some. */
public final class ComparisonMessages {

    public static final String COMPARE = "state/compare";

    /** The leader's verdict: the cause, as UTF-8. The response is empty. */
    static final String DIVERGED = "state/diverged";

    private static final int VERSION = 1;

    private ComparisonMessages() {}

    /**
     * What the leader has found.
     *
     * @param diverged the cause, for each member that has diverged
     * @param disagreement a difference for which no majority agrees, or null
     */
    record Findings(Map<String, String> diverged, @Nullable String disagreement) {
        static final Findings NONE = new Findings(Map.of(), null);
    }

    /** Asks for the digest of a slice of the state after a log entry. */
    record Request(long index, Key from, long bytes, Findings findings) {

        byte[] encode() {
            return new ValueWriter(VERSION).number(index).key(from).number(bytes).textMap(findings.diverged())
                    .optionalText(findings.disagreement()).toBytes();
        }

        static Request decode(byte[] request) {
            ValueReader reader = new ValueReader(request, VERSION);
            return new Request(reader.number("index"), reader.key("from"), reader.number("bytes"),
                    new Findings(reader.textMap("diverged"), reader.optionalText("disagreement")));
        }
    }

    /**
     * @param divergence the cause, if the member has diverged
     * @param digest null if it does not have the state after that entry
     */
    record Response(@Nullable String divergence, @Nullable StateDigest digest) {

        byte[] encode() {
            ValueWriter writer = new ValueWriter(VERSION).optionalText(divergence).flag(digest != null);
            if (digest != null) {
                Key next = digest.next();
                writer.number(digest.revision()).fixed(digest.hash()).flag(next != null);
                if (next != null) {
                    writer.key(next);
                }
            }
            return writer.toBytes();
        }

        static Response decode(byte[] response) {
            ValueReader reader = new ValueReader(response, VERSION);
            return new Response(reader.optionalText("divergence"), reader.flag("known")
                    ? new StateDigest(reader.number("revision"), reader.fixed("hash"),
                            reader.flag("more") ? reader.key("next") : null)
                    : null);
        }
    }
}
