/**
 * Keys and their values.
 *
 * Purpose: shows every tree of a namespace, and changes Roster's own. Keys are passed on as the API spells them, and never stand in the
 * path of an address. Must not know: services, configuration, coordination.
 */
@NullMarked
package dev.roster.console.keys;

import org.jspecify.annotations.NullMarked;
