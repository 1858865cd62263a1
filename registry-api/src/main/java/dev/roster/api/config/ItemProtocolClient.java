package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A client of another protocol that reads an item. No protocol reports whether the application uses what it has.
 *
 * @param protocol its protocol
 * @param caller whose credentials it has
 * @param address the address that it declares, else that of its connection
 * @param application the name that it declares, or null
 * @param member the member that it called last
 * @param version the version that it has or was sent; null if it reports no content, or content that is not recognized
 * @param reported true if it has named this content as its own; false if the version was only sent to it
 * @param lastSeen when that was, by the member's clock
 */
public record ItemProtocolClient(String protocol, String caller, String address, @Nullable String application,
        String member, @Nullable Long version, boolean reported, Instant lastSeen) {}
