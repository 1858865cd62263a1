/** The starters on each line of Spring Boot and Java, and what is said on those that do not fit. */
@NullMarked
package dev.roster.system.versions;

import org.jspecify.annotations.NullMarked;
