/** What is told of services, configuration and coordination together: the search, what needs attention, what has changed. */
@NullMarked
package dev.roster.api.overview;

import org.jspecify.annotations.NullMarked;
