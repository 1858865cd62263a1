/** What gray releases, canaries and plain publications share: reports of served requests, verdicts, and the policy. */
@NullMarked
package dev.roster.api.rollout;

import org.jspecify.annotations.NullMarked;
