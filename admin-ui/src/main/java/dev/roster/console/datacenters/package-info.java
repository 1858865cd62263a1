/**
 * Other data centers.
 *
 * Purpose: tells whether the links work, which services are served from elsewhere, and what waits for review. Must not know: members.
 */
@NullMarked
package dev.roster.console.datacenters;

import org.jspecify.annotations.NullMarked;
