/**
 * Checks whether a machine and its settings can run a member, and suggests fixes. It leaves nothing behind, may run
 * beside a member, and contacts only what settings or options name. Only the {@code doctor} command uses it.
 */
@NullMarked
package dev.roster.server.doctor;

import org.jspecify.annotations.NullMarked;
