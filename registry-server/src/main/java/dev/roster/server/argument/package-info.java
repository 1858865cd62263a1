/**
 * Validation of caller input: name formats shared by all features, namespace names, and the exception that reports an
 * invalid argument and its expected form. Depends on no other package, so all may use it.
 */
@NullMarked
package dev.roster.server.argument;

import org.jspecify.annotations.NullMarked;
