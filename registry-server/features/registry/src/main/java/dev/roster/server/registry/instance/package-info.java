/** The immutable values that describe an instance: its endpoint, traits, status and checks. */
@NullMarked
package dev.roster.server.registry.instance;

import org.jspecify.annotations.NullMarked;
