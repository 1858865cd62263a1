package dev.roster.api.config;

import java.util.List;

/**
 * The clients of other protocols that read an item, at any member.
 *
 * @param total how many match the filter
 * @param clients a page of them, the oldest versions first
 * @param complete false if a member may have left some out for lack of room
 * @param unheardMembers members that did not respond, whose clients are missing
 */
public record ItemProtocolClients(int total, List<ItemProtocolClient> clients, boolean complete,
        List<String> unheardMembers) {

    public ItemProtocolClients {
        clients = List.copyOf(clients);
        unheardMembers = List.copyOf(unheardMembers);
    }
}
