package dev.roster.client;

import java.net.URI;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of a server address, as seen by a client.
 *
 * @param address the address
 * @param inUse whether the next call goes there, if it can
 * @param failures the number of consecutive failed attempts; 0 after a success
 * @param restsUntil the end of the backoff, during which other addresses are used; null if there is no backoff
 */
public record AddressStatus(URI address, boolean inUse, int failures, @Nullable Instant restsUntil) {}
