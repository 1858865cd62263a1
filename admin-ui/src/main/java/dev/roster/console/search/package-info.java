/** One search over all namespaces: as a page, and below the field while somebody types. */
@NullMarked
package dev.roster.console.search;

import org.jspecify.annotations.NullMarked;
