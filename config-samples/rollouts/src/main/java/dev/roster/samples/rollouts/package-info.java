/** A storefront and the price service that it calls, to try canaries, lanes and feature flags. */
@NullMarked
package dev.roster.samples.rollouts;

import org.jspecify.annotations.NullMarked;
