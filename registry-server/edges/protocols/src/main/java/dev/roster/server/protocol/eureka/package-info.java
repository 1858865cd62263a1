/**
 * Eureka's REST API, as Spring Cloud Netflix 5 serves it. Its instances are ordinary instances of the registry, with
 * what only Eureka knows in their origin. Writes go through {@code Registrar}. Reads come from the registry's index:
 * {@code Reads} decides whether to serve them, {@code Listings} builds the content, and {@code ResponseCache} caches
 * the bytes.
 *
 * <p>The hash that clients check only counts statuses, and does not reveal that one instance has replaced another. So a
 * member rejects a delta that may be incomplete. Deltas for eureka-js-client replace each changed application as a
 * whole, because it applies single changes to the wrong instance.
 *
 * <p>{@code BesideEurekaIT} sends the same requests to the server of Spring Cloud Netflix and to Roster. The
 * differences are in docs/reference/eureka.md.
 */
@NullMarked
package dev.roster.server.protocol.eureka;

import org.jspecify.annotations.NullMarked;
