/** The home page with all applications, and the overviews of one namespace and of one application. */
@NullMarked
package dev.roster.console.overview;

import org.jspecify.annotations.NullMarked;
