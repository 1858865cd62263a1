/** The pages for newcomers, followed word for word outside the checkout. */
@NullMarked
package dev.roster.system.quickstart;

import org.jspecify.annotations.NullMarked;
