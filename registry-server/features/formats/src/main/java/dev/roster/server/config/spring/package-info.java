/**
 * Evaluates configuration with Spring Boot itself: its loaders, its activation rules and its startup errors. The rules
 * are those of the server's Boot version.
 *
 * <p>The entry points are {@link dev.roster.server.config.spring.SpringDocuments},
 * {@link dev.roster.server.config.spring.SpringStart}, {@link dev.roster.server.config.spring.FileSearch} and
 * {@link dev.roster.server.config.spring.SpringLists}. Documents are untrusted: nothing here can reach the server's
 * files, variables, properties or network. Stateless, independent of items and versions, and exposes no Spring type.
 */
@NullMarked
package dev.roster.server.config.spring;

import org.jspecify.annotations.NullMarked;
