/**
 * Webhook notifications about events that need an operator. {@link dev.roster.server.notification.Notifier} reads
 * events from the local replica into an outbox per receiver. Every member does that; only the leader sends. Nothing is
 * stored.
 */
@NullMarked
package dev.roster.server.notification;

import org.jspecify.annotations.NullMarked;
