package dev.roster.server.kv.etcd2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.etcd2.NodeEvent.Action;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A requested change. Those that create a node also create its missing parent directories. */
public sealed interface NodeChange {

    NodePath path();

    /** Returns the action of its event. */
    default Action action() {
        return switch (this) {
            case SetNode _ -> Action.SET;
            case CreateNode _,AppendNode _ -> Action.CREATE;
            case UpdateNode update -> update.condition().isNone() ? Action.UPDATE : Action.COMPARE_AND_SWAP;
            case DeleteNode delete -> delete.condition().isNone() ? Action.DELETE : Action.COMPARE_AND_DELETE;
            case ExpireNode _ -> Action.EXPIRE;
        };
    }

    /** Creates a node, replacing an existing file. */
    record SetNode(NodePath path, Content content) implements NodeChange {}

    /** Creates a node that must not exist yet. */
    record CreateNode(NodePath path, Content content) implements NodeChange {}

    /** Creates a node in the directory {@code path}, named by the index of this change. */
    record AppendNode(NodePath path, Content content) implements NodeChange {}

    /** Changes value and time to live of a file, or the time to live of a directory. */
    record UpdateNode(NodePath path, Content content, Condition condition) implements NodeChange {}

    /** Deletes a file; with {@code directory} also an empty directory; with {@code recursive} any. */
    record DeleteNode(NodePath path, boolean directory, boolean recursive, Condition condition) implements NodeChange {}

    /** Deletes a node and its subtree, if its expiry time is still this one. */
    record ExpireNode(NodePath path, Instant at) implements NodeChange {}

    /**
     * What is written.
     *
     * @param value of a file
     * @param directory whether a new node is a directory
     * @param ttl null to stay until it is deleted
     * @param refresh whether an existing node keeps its value and watchers are not notified
     */
    record Content(String value, boolean directory, @Nullable Duration ttl, boolean refresh) {

        /**
         * Limit (etcd): Size of a v2 value.
         *
         * <p>Longest value, in UTF-8. A command holds three: the new one, and the new and the old one in the event.
         */
        static final int MAX_VALUE_BYTES = 512 * 1024;

        /**
         * Limit (etcd): TTL of a v2 key, in seconds.
         *
         * <p>Longest time to live, about 158 years: the clients count nanoseconds since 1970 in 63 bits.
         */
        static final long MAX_TTL_SECONDS = 5_000_000_000L;

        /** Rejects what is too long with {@link InvalidArgumentException}. */
        public Content {
            int bytes = value.getBytes(UTF_8).length;
            if (bytes > MAX_VALUE_BYTES) {
                throw new InvalidArgumentException("value", bytes + " bytes", "at most " + MAX_VALUE_BYTES + " bytes");
            }
            if (ttl != null && (ttl.isNegative() || ttl.toSeconds() > MAX_TTL_SECONDS)) {
                throw new InvalidArgumentException("ttl", Long.toUnsignedString(ttl.toSeconds()),
                        "0 to " + MAX_TTL_SECONDS + " seconds");
            }
        }
    }

    /**
     * The precondition of a change to a file.
     *
     * @param value the expected value; empty for any
     * @param index the expected index of its last change, unsigned; 0 for any
     */
    record Condition(String value, long index) {

        public static final Condition NONE = new Condition("", 0);

        public boolean isNone() {
            return equals(NONE);
        }
    }
}
