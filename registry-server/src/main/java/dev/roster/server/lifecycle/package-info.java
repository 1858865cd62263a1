/** A member's life: the checks before its start, its readiness, and how it leaves and rejoins the cluster. */
@NullMarked
package dev.roster.server.lifecycle;

import org.jspecify.annotations.NullMarked;
