package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * How a member verifies the instance over TLS, 1.2 or newer.
 *
 * @param ca the trusted certificate authorities, as PEM: 1 to 4 certificates, up to 8,192 characters; null for those
 *     that the member's JVM trusts
 * @param serverName the server name to request, which the certificate must match; null for the host of the instance
 * @param verify whether to verify the certificate; null means true, and false is rejected unless the operators allow it
 */
public record ProbeTls(@Nullable String ca, @Nullable String serverName, @Nullable Boolean verify) {}
