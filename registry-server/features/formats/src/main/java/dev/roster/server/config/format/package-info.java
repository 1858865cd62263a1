/**
 * Validates the syntax of documents and locates the first error.
 *
 * <p>The entry point is {@link dev.roster.server.config.format.DocumentFormat}. A valid document can be read by a
 * Spring Boot application, has no duplicate keys and cannot expand to a huge size. Independent of items and versions.
 * Its only state is the {@link dev.roster.server.config.format.ParseCache}.
 *
 * <p>YAML, JSON and XML use the same parsers as applications. TOML has its own parser: tomlj 2.2.0 also reports
 * positions and finds the same errors, but takes 1.2 s instead of 0.02 s for 1 MB and always builds the whole tree, so
 * a caller could saturate the threads for CPU-heavy work with a few documents.
 */
@NullMarked
package dev.roster.server.config.format;

import org.jspecify.annotations.NullMarked;
