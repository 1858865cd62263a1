/**
 * Looks whether a machine and its settings are fit for a member, and says what to do if not. It leaves nothing behind, may run beside a
 * member, and contacts only what settings or options name. Only the command knows it.
 */
@NullMarked
package dev.roster.server.doctor;

import org.jspecify.annotations.NullMarked;
