/**
 * Tells Roster which properties the application reads, so that its items can be validated.
 *
 * <p>The metadata files of the class path are not enough: they lack {@code @Value} names, other placeholders,
 * conditions, and every class that was compiled without the configuration processor. The server would call all of those
 * unknown. So class files are read too, not only beans: a bean of another profile reads its properties as well. Only
 * names and types are sent, never values. Nothing happens before the application is ready, and no bean is created.
 */
@NullMarked
package dev.roster.spring.metadata;

import org.jspecify.annotations.NullMarked;
