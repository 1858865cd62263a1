/** Environments: the records of namespaces, and their copies. */
@NullMarked
package dev.roster.api.environment;

import org.jspecify.annotations.NullMarked;
