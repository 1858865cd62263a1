/**
 * Keys and their values.
 *
 * Purpose: shows every tree of a namespace, and changes Roster's own. Keys are passed on as the API spells them, and never stand in the
 * path of an address. Must not know: services, configuration, coordination.
 *
 * <p>The tree keeps four branches open, with 30 rows each. A binary value is shown as a hex dump of its first KiB, and
 * edited as base64. An edit keeps the key's lease and line ends. Deleting a directory fails if one of its keys was
 * written after the preview. The store has no times or authors of keys; only the audit log does.
 */
@NullMarked
package dev.roster.console.keys;

import org.jspecify.annotations.NullMarked;
