/** Call statistics, and the canaries that are judged by them. */
@NullMarked
package dev.roster.api.canary;

import org.jspecify.annotations.NullMarked;
