/**
 * What was released once, and goes on working: data, backups, programs, servers. Each release has its own samples and lists among the
 * resources, named by its commit. They are never changed.
 */
@NullMarked
package dev.roster.system.released;

import org.jspecify.annotations.NullMarked;
