package dev.roster.server.notification;

import dev.roster.server.argument.NamespaceName;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Somebody who is told of events. Address and credentials are asked for at each attempt, so that their files may change; they throw
 * {@link IllegalArgumentException} with a message that shows no secret.
 *
 * @param name what it is called in logs and in the API
 * @param events what it wants to know
 * @param namespaces of which; all if empty
 * @param url where messages go; its path may be a secret
 * @param secrets by which messages are signed, possibly none
 * @param authorization the header of that name, if it wants one
 */
public record Receiver(String name, Format format, Set<EventType> events, Set<NamespaceName> namespaces,
        Supplier<URI> url, Supplier<List<SigningSecret>> secrets, Supplier<Optional<String>> authorization) {

    /** How messages are written. */
    public enum Format {
        /** For programs. */
        JSON,
        /** For incoming webhooks of Slack, and of chats that take the same. */
        SLACK
    }

    boolean wants(Event event) {
        return events.contains(event.type()) && (namespaces.isEmpty() || namespaces.contains(event.namespace()));
    }
}
