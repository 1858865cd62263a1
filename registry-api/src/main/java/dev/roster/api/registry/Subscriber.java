package dev.roster.api.registry;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stream that watches a service, or a client of another protocol that watches it or has recently looked it up.
 *
 * @param name the name that its client declares, null if it does not acknowledge
 * @param member the member that serves it
 * @param caller whose credentials it was opened with
 * @param address the address of its client
 * @param since when it began, by the clock of its member
 * @param connected whether it is connected; one that has just ended is remembered for a few seconds. For a protocol
 *     client, whether it has a watch open
 * @param acknowledged the revision up to which its client has applied all changes, 0 for none
 * @param protocol the protocol of the client, null for a stream of Roster's API
 * @param application the name that a protocol client declares, or null
 * @param lastSeen when a protocol client last asked for the service; null for a stream
 */
public record Subscriber(@Nullable String name, String member, String caller, String address, Instant since,
        boolean connected, long acknowledged, @Nullable String protocol, @Nullable String application,
        @Nullable Instant lastSeen) {

    /** Creates one that involves no other protocol. */
    public Subscriber(@Nullable String name, String member, String caller, String address, Instant since,
            boolean connected, long acknowledged) {
        this(name, member, caller, address, since, connected, acknowledged, null, null, null);
    }
}
