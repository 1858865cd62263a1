/** The calls and the canary of a service, as a card on its page. */
@NullMarked
package dev.roster.console.canary;

import org.jspecify.annotations.NullMarked;
