/**
 * Webhook notifications about events that need an operator. {@link dev.roster.server.notification.Notifier} reads
 * events from the local replica into an outbox per receiver. Every member does that; only the leader sends. Each
 * keeps what is unsent in a {@link dev.roster.server.notification.BacklogFile} of its own. Logs omit a receiver's URL
 * and response text, which may contain its token.
 *
 * <h2>Design</h2>
 *
 * <p>An event often comes with the very failure that changes the leader. So followers keep events until the leader has
 * settled them, and a new leader sends what it still holds.
 *
 * <p>An event's id is a hash of cluster, type, subject and revision. All members arrive at the same one, so a receiver
 * knows a repetition.
 *
 * <p>Receivers are settings, not data. No caller of the API can make a member call an address.
 *
 * <p>A flood becomes a digest. A receiver gets a few messages at once, then one every ten seconds. When more events
 * wait than it may get messages, they go in one digest, in their order.
 *
 * <p>Payloads hold names and numbers. What a check answered and what an application said of an error stay out: either
 * can quote a secret.
 *
 * <p>Signatures are those of Standard Webhooks, so receivers verify them with a library.
 *
 * <p>Chats get plain text, or text runs in a card, since each has its own Markdown and some have no escapes. Their
 * response bodies are read, up to 16 KB, because several reject a message with status 200. Only the error code is
 * shown: the rest may quote the URL.
 *
 * <p>Rejected alternatives:
 * <ul>
 * <li>A queue in the store. It adds replicated writes at the moment of a mass failure, and cannot take the event that
 *     the store is full.
 * <li>Only the leader notices. What its predecessor had not delivered would be lost, as would the time that an outage
 *     has lasted.
 * <li>Calls from the features. An instance also goes when its lease ends, and no feature is called then.
 * </ul>
 *
 * <p>A change of leader or a restart can repeat a message. All members need the same receivers.
 */
@NullMarked
package dev.roster.server.notification;

import org.jspecify.annotations.NullMarked;
