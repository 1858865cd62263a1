/**
 * What users of a release can rely on: the data and the backups of every release open, and members of the last one work beside today's.
 * The samples among the resources are named by the commit of their release, and are never changed.
 */
@NullMarked
package dev.roster.system.released;

import org.jspecify.annotations.NullMarked;
