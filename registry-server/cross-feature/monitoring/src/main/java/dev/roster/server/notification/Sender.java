package dev.roster.server.notification;

import java.util.concurrent.CompletableFuture;

/** Delivers messages to receivers. */
@FunctionalInterface
interface Sender {

    /** Makes one attempt without waiting for it. The future is completed in bounded time, and never fails. */
    CompletableFuture<Attempt> send(Receiver receiver, Message message);
}
