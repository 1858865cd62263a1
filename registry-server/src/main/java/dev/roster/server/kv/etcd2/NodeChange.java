package dev.roster.server.kv.etcd2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.etcd2.NodeEvent.Action;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change that is asked for. Those that make a node also make the directories that lead to it. */
public sealed interface NodeChange {

    /** Returns the node that it is about. */
    NodePath path();

    /** Returns what its event will say. */
    default Action action() {
        return switch (this) {
            case SetNode _ -> Action.SET;
            case CreateNode _,AppendNode _ -> Action.CREATE;
            case UpdateNode update -> update.condition().isNone() ? Action.UPDATE : Action.COMPARE_AND_SWAP;
            case DeleteNode delete -> delete.condition().isNone() ? Action.DELETE : Action.COMPARE_AND_DELETE;
            case ExpireNode _ -> Action.EXPIRE;
        };
    }

    /** Makes a node, in the place of a file if there is one. */
    record SetNode(NodePath path, Content content) implements NodeChange {}

    /** Makes a node where there is none. */
    record CreateNode(NodePath path, Content content) implements NodeChange {}

    /** Makes a node in the directory {@code path}, named by the index of this change. */
    record AppendNode(NodePath path, Content content) implements NodeChange {}

    /** Changes value and time to live of a file, or the time to live of a directory. */
    record UpdateNode(NodePath path, Content content, Condition condition) implements NodeChange {}

    /** Deletes a file; with {@code directory} also an empty directory; with {@code recursive} any. */
    record DeleteNode(NodePath path, boolean directory, boolean recursive, Condition condition) implements NodeChange {}

    /** Deletes a node with all that is in it, if it is still to expire at just this time. */
    record ExpireNode(NodePath path, Instant at) implements NodeChange {}

    /**
     * What is written.
     *
     * @param value of a file
     * @param directory whether a new node is a directory
     * @param ttl null to stay until it is deleted
     * @param refresh whether a node that exists keeps its value, and watches are not told
     */
    record Content(String value, boolean directory, @Nullable Duration ttl, boolean refresh) {

        /** Longest value, in UTF-8. A command holds three: the new one, and the new and the old one in the event. */
        static final int MAX_VALUE_BYTES = 512 * 1024;

        /** Longest time to live, about 158 years: the clients count nanoseconds since 1970 in 63 bits. */
        static final long MAX_TTL_SECONDS = 5_000_000_000L;

        /** Refuses what is too long with {@link InvalidArgumentException}. */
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
     * How a file has to be for a change to be made.
     *
     * @param value its value; empty for any
     * @param index that of its last change, unsigned; 0 for any
     */
    record Condition(String value, long index) {

        /** Asks for nothing. */
        public static final Condition NONE = new Condition("", 0);

        /** Tells whether it asks for nothing. */
        public boolean isNone() {
            return equals(NONE);
        }
    }
}
