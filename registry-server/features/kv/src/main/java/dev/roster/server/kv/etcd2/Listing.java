package dev.roster.server.kv.etcd2;

import java.util.List;

/**
 * A node with its children.
 *
 * @param node a file or a directory
 * @param children ordered by the bytes of their names, without hidden ones; empty below the depth that was asked for
 */
public record Listing(Node node, List<Listing> children) {

    public Listing {
        children = List.copyOf(children);
    }
}
