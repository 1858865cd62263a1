package dev.roster.server.notification;

import dev.roster.server.argument.NamespaceName;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A webhook receiver. URL and credentials are read for each attempt, so their files may change; the suppliers throw
 * {@link IllegalArgumentException} with a message that shows no secret.
 *
 * @param name what it is called in logs and in the API
 * @param events the event types that it subscribes to
 * @param namespaces the namespaces that it subscribes to; all if empty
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
        /** For Slack's incoming webhooks and compatible chats. */
        SLACK,
        /** An Adaptive Card, for the webhooks of Workflows in Microsoft Teams. */
        TEAMS,
        /** For DingTalk's custom robots. */
        DINGTALK,
        /** For the custom bots of Feishu and Lark. */
        FEISHU,
        /** For WeCom's group robots. */
        WECOM
    }

    boolean wants(Event event) {
        return events.contains(event.type()) && (namespaces.isEmpty() || namespaces.contains(event.namespace()));
    }
}
