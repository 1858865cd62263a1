/**
 * Services and instances over HTTP: {@code /api/v1/namespaces/{namespace}/services}.
 *
 * <p>Exports nothing. Reads requests, calls the registry and writes responses; validation and rules belong to the
 * registry. Must not depend on configuration or the store.
 */
@NullMarked
package dev.roster.server.api.registry;

import org.jspecify.annotations.NullMarked;
