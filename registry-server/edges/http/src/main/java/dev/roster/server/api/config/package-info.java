/**
 * Configuration over HTTP: {@code /api/v1/namespaces/{namespace}/configs}.
 *
 * <p>Exports nothing. Turns conditional requests (RFC 9110 section 13) into expected versions; an item's version is its
 * entity tag. Validation and rules belong to the configuration feature. Must not depend on the registry or the store.
 */
@NullMarked
package dev.roster.server.api.config;

import org.jspecify.annotations.NullMarked;
