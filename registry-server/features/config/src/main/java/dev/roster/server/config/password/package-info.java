/** Finds the passwords that are published as plain text, and encrypts them. */
@NullMarked
package dev.roster.server.config.password;

import org.jspecify.annotations.NullMarked;
