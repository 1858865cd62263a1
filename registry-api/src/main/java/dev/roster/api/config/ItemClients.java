package dev.roster.api.config;

import java.util.List;

/**
 * The applications that watch an item, including the healthy ones.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param version its current version
 * @param clients how many watch it, regardless of the query
 * @param named those that match the query: by state, the most urgent first, then by id
 * @param complete whether all matching clients are listed; of those connected to other members, only some are
 */
public record ItemClients(String namespace, String name, long version, int clients, List<ItemClient> named,
        boolean complete) {
    public ItemClients {
        named = List.copyOf(named);
    }
}
