/** What clients report about the properties of an item, for the pages of items, releases, services and the overview. */
@NullMarked
package dev.roster.console.delivery;

import org.jspecify.annotations.NullMarked;
