/** The shop of {@code bin/roster samples --demo}, which three harmless-looking changes break. */
@NullMarked
package dev.roster.samples.demo;

import org.jspecify.annotations.NullMarked;
