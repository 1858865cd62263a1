/**
 * The list of namespaces over HTTP: {@code /api/v1/namespaces}.
 *
 * <p>Exports nothing. Must not depend on the contents of namespaces or on the store.
 */
@NullMarked
package dev.roster.server.api.namespaces;

import org.jspecify.annotations.NullMarked;
