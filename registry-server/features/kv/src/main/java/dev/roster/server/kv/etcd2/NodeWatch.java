package dev.roster.server.kv.etcd2;

import java.util.Optional;

/** An open watch. It has no queue: its reader takes events from the tree's window when it can send them. */
public interface NodeWatch extends AutoCloseable {

    /**
     * What is watched.
     *
     * @param path need not exist
     * @param recursive whether changes below it are wanted
     * @param since first index that is wanted, which may lie in the future; 0 for the next
     */
    record Scope(NodePath path, boolean recursive, long since) {}

    /** Returns the index of the tree when the watch began. */
    long opened();

    /**
     * Takes the next event. After an empty result, the watch signals when there is more.
     *
     * @throws NodeException if unread events have left the window
     */
    Optional<NodeEvent> poll();

    @Override
    void close();
}
