/** Durable and private files, for the Raft engine and everything above it. The store itself uses no files. */
@NullMarked
package dev.roster.server.file;

import org.jspecify.annotations.NullMarked;
