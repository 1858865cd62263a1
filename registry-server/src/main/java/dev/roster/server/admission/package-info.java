/** What a call must pass before it reaches a feature, on every edge: credentials, readiness and limits. */
@NullMarked
package dev.roster.server.admission;

import org.jspecify.annotations.NullMarked;
