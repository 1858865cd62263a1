/**
 * Keys and certificates of the server: the join token and the CA derived from it, the certificates of members and of
 * the client port, and the master key for secrets. It establishes trust and reloads replaced files; encryption belongs
 * to {@code config.secret}.
 *
 * <h2>The join token</h2>
 *
 * <p>Any peer that is trusted on the member port can read and change everything, so members use mutual TLS.
 * Certificates that must be created by hand tend to be skipped, or never replaced.
 *
 * <p>The token is 256 random bits, written as {@code roster-join-1.} and 48 characters with a checksum. Each member
 * derives the CA's EC P-256 key from it by HKDF-SHA256. At each start it creates a key and signs its own certificate,
 * valid from a day earlier for three years; that key exists only in memory. The derivation can never change, and
 * another would be {@code roster-join-2.} Configuring both a token and {@code roster.cluster.tls} is rejected.
 *
 * <p>The token is as sensitive as the data directories, but cannot decrypt recorded traffic. For rotation, a member
 * signs with its first token and trusts all. A changed file takes effect at a restart.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>Signing requests need a listener for strangers, a running signer and a CA key that must not be lost. They would
 *     gain little, since each member has the whole state.
 * <li>The JDK's TLS has no external pre-shared keys.
 * <li>Files from {@code bin/roster certificates} remain possible, but must be recreated when a host is added.
 * <li>Trust on first use leaves the first start open.
 * </ul>
 *
 * <p>Bouncy Castle builds the certificates and multiplies on the curve, which the JDK's public API cannot. It is not
 * registered as a security provider.
 */
@NullMarked
package dev.roster.server.trust;

import org.jspecify.annotations.NullMarked;
