package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A member probes the instance by HTTP/1.1: 200 to 299 passes, 429 is a warning, all others are critical.
 *
 * @param path the request path, with its query: begins with a slash, up to 512 characters; null means {@code /}
 * @param port which port, 1 to 65535; null for the main one
 * @param tls how the member verifies the instance; null without TLS
 */
public record HttpProbe(@Nullable String path, @Nullable Integer port, @Nullable ProbeTls tls) {}
