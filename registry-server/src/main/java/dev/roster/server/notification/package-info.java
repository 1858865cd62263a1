/**
 * Tells receivers by webhook what needs people. {@link dev.roster.server.notification.Notifier} reads events from this member's replica
 * and puts them into an outbox for each receiver. Every member does that; the one that leads sends. Nothing is stored.
 */
@NullMarked
package dev.roster.server.notification;

import org.jspecify.annotations.NullMarked;
