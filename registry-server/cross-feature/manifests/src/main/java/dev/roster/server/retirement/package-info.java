/**
 * Sets an application up or retires it in one step, and brings it back. It joins access, registry and configuration.
 *
 * <p>Its only keys are {@code retired-applications/<namespace>/<name>}. An earlier release may ignore them. Secrets stay in
 * their place until the record expires, because a rotation of the data key would miss them anywhere else.
 */
@NullMarked
package dev.roster.server.retirement;

import org.jspecify.annotations.NullMarked;
