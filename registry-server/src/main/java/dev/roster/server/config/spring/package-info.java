/**
 * What a Spring Boot application makes of configuration, said by Spring Boot itself: its loaders, its rules of which documents
 * count, its reasons not to start. The rules are those of the version that the server has.
 *
 * <p>Offers {@link dev.roster.server.config.spring.SpringDocuments}, {@link dev.roster.server.config.spring.SpringStart},
 * {@link dev.roster.server.config.spring.FileSearch} and
 * {@link dev.roster.server.config.spring.SpringLists}. Documents are written by others: nothing here can reach files, variables,
 * properties or the network of the server, whatever they say. Knows neither items nor versions, stores nothing, and no type of
 * Spring leaves it.
 */
@NullMarked
package dev.roster.server.config.spring;

import org.jspecify.annotations.NullMarked;
