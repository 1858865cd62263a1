/** References to secret stores, from the store to running applications. */
@NullMarked
package dev.roster.system.secrets;

import org.jspecify.annotations.NullMarked;
