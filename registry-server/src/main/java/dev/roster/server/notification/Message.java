package dev.roster.server.notification;

/**
 * What one request tells a receiver. It is the same at every attempt.
 *
 * @param id the header {@code webhook-id}
 * @param body JSON
 */
record Message(String id, String body) {}
