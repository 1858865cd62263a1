/**
 * Eureka's REST API, as Spring Cloud Netflix 5 serves it. Its instances are ordinary instances of the registry, with
 * what only Eureka knows in their origin. Writes go through {@code Registrar}. Reads come from the registry's index:
 * {@code Reads} decides whether to serve them, {@code Listings} builds the content, and {@code ResponseCache} caches
 * the bytes.
 */
@NullMarked
package dev.roster.server.protocol.eureka;

import org.jspecify.annotations.NullMarked;
