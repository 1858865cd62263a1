/** Spring Cloud's own servers and clients as processes, and the Roster that speaks their protocols. */
@NullMarked
package dev.roster.system.cloud;

import org.jspecify.annotations.NullMarked;
