/** The versions that instances have run together or could not start with, which tell a new instance what to fall back on. */
@NullMarked
package dev.roster.server.config.start;

import org.jspecify.annotations.NullMarked;
