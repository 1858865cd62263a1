package dev.roster.api.config;

import java.util.List;

/**
 * The applications that follow an item, those that are well too.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param version its current version
 * @param clients how many follow it, whatever was asked for
 * @param named those that were asked for: by state, the most urgent first, then by id
 * @param complete whether these are all that were asked for: of those that talk to other members only some are named
 */
public record ItemClients(String namespace, String name, long version, int clients, List<ItemClient> named,
        boolean complete) {
    public ItemClients {
        named = List.copyOf(named);
    }
}
