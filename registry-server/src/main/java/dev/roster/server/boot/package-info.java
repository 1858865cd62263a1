/**
 * The composition root: the main class, and the configurations that connect the features with the settings, the store
 * and Spring Boot. Protocols have their own configurations. No other package imports it.
 */
@NullMarked
package dev.roster.server.boot;

import org.jspecify.annotations.NullMarked;
