package dev.roster.server.notification;

/**
 * The content of one webhook request, identical in every attempt but for its signature.
 *
 * @param id the header {@code webhook-id}
 * @param body JSON
 */
record Message(String id, String body) {}
