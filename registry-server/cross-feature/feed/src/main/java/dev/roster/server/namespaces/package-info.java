/** The life of an environment: its settings, its deletion, its expiry, and the removal of its data. */
@NullMarked
package dev.roster.server.namespaces;

import org.jspecify.annotations.NullMarked;
