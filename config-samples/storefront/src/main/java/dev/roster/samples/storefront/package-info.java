/** A sample that reads feature flags through OpenFeature. */
@NullMarked
package dev.roster.samples.storefront;

import org.jspecify.annotations.NullMarked;
