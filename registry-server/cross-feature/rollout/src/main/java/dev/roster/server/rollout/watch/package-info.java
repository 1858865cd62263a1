/**
 * Watches publications that reach all clients at once, and undoes them where a namespace has chosen that.
 *
 * <p>Such a change has no other instances to compare with, only the time before, so a dependency that fails at the same
 * moment looks the same. Therefore a finding needs less than an automatic undo.
 */
@NullMarked
package dev.roster.server.rollout.watch;

import org.jspecify.annotations.NullMarked;
