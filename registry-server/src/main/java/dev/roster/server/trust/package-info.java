/**
 * Keys and certificates of the server: the join token and the CA derived from it, the certificates of members and of
 * the client port, and the master key for secrets. It establishes trust and reloads replaced files; encryption belongs
 * to {@code config.secret}.
 */
@NullMarked
package dev.roster.server.trust;

import org.jspecify.annotations.NullMarked;
