/** The secret stores of a namespace, and the states of references to them. */
@NullMarked
package dev.roster.console.stores;

import org.jspecify.annotations.NullMarked;
