/**
 * The pages for newcomers, followed word for word outside the checkout.
 *
 * <p>{@code QuickstartIT} works outside the checkout, with its own local repository.
 * {@code -Droster.quickstart.clone=true} starts from a clone of the last commit, and
 * {@code -Droster.quickstart.cold=true} also downloads Maven and all libraries again.
 */
@NullMarked
package dev.roster.system.quickstart;

import org.jspecify.annotations.NullMarked;
