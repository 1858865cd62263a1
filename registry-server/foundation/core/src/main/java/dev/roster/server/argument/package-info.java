/**
 * Validation of caller input: name formats shared by all features, namespace names, and the exception that reports an
 * invalid argument and its expected form. Also secret settings, and the exception for a setting that prevents the
 * start. Depends on no other package, so all may use it.
 */
@NullMarked
package dev.roster.server.argument;

import org.jspecify.annotations.NullMarked;
