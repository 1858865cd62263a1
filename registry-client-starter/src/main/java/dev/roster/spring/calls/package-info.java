/** Observes served requests and load-balanced calls, to report them to the server and to eject instances that keep failing. */
@NullMarked
package dev.roster.spring.calls;

import org.jspecify.annotations.NullMarked;
