package dev.roster.server.settings;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.Secret;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.notification.EventType;
import dev.roster.server.notification.Receiver;
import dev.roster.server.notification.SigningSecret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Who is told by webhook what needs people.
 *
 * @param receivers Receivers by name, at most 20, each with {@code url} or {@code url-file}, and optionally {@code format}
 *     ({@code json}, {@code slack}, {@code teams}, {@code dingtalk}, {@code feishu} or {@code wecom}), {@code events},
 *     {@code namespaces}, {@code secret} or {@code secret-file}, and {@code authorization-file}.
 * @param consoleUrl Where people reach the console, such as {@code https://roster.example.org/console}. Without it messages have no link.
 * @param unhealthyFor How long a service must have no healthy instance before a notification, up to 1 hour.
 * @param healthyFor How long a service must be healthy again before a notification, up to 1 hour; longer for a flapping
 *     service.
 * @param timeout Maximum time that a receiver may take to respond, from 1 to 15 seconds.
 * @param sslBundle SSL bundle with the truststore for HTTPS; by default the JDK's truststore.
 */
@ConfigurationProperties(value = "roster.notifications", ignoreUnknownFields = false)
public record NotificationProperties(@DefaultValue Map<String, ReceiverProperties> receivers,
        @Nullable String consoleUrl, @DefaultValue("30s") Duration unhealthyFor,
        @DefaultValue("30s") Duration healthyFor, @DefaultValue("10s") Duration timeout, @Nullable String sslBundle) {

    private static final String PREFIX = "roster.notifications.";
    private static final int MAX_RECEIVERS = 20;

    /**
     * One receiver.
     *
     * @param url Where messages are posted.
     * @param urlFile File that holds the URL.
     * @param format How messages are written.
     * @param events What it is told; by default everything but {@code rollout.progressed} and {@code secret.rotated}.
     * @param namespaces Of which namespaces; by default all.
     * @param secret What messages are signed with.
     * @param secretFile File that holds the secret, or several, one a line.
     * @param authorizationFile File that holds the value of the header {@code Authorization}.
     */
    public record ReceiverProperties(@Nullable Secret url, @Nullable Path urlFile,
            @DefaultValue("json") Receiver.Format format, @DefaultValue List<String> events,
            @DefaultValue List<String> namespaces, @Nullable Secret secret, @Nullable Path secretFile,
            @Nullable Path authorizationFile) {}

    public NotificationProperties {
        receivers = Map.copyOf(receivers);
        if (receivers.size() > MAX_RECEIVERS) {
            throw new IllegalArgumentException(
                    PREFIX + "receivers has " + receivers.size() + " receivers, expected at most " + MAX_RECEIVERS);
        }
        if (consoleUrl != null) {
            consoleUrl = OutgoingCalls.url(PREFIX + "console-url", consoleUrl).toString()
                    .replaceFirst("(/console)?/*$", "/console");
        }
        check("unhealthy-for", unhealthyFor, Duration.ZERO, Duration.ofHours(1), "0 to 1 hour");
        check("healthy-for", healthyFor, Duration.ZERO, Duration.ofHours(1), "0 to 1 hour");
        check("timeout", timeout, Duration.ofSeconds(1), Duration.ofSeconds(15), "1 to 15 seconds");
    }

    private static void check(String name, Duration value, Duration least, Duration most, String expected) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(PREFIX + name + " is " + value + ", expected " + expected);
        }
    }

    /**
     * Returns the receivers by name, having read their files once.
     *
     * @throws StartRefusedException if one of them could never be told anything
     */
    public List<Receiver> checkedReceivers() {
        try {
            return new TreeMap<>(receivers).entrySet().stream().map(one -> receiver(one.getKey(), one.getValue()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException(String.valueOf(e.getMessage()),
                    "Correct the setting, or remove the receiver.");
        }
    }

    private static Receiver receiver(String name, ReceiverProperties given) {
        if (!name.matches("[A-Za-z0-9_-]{1,63}")) {
            throw new IllegalArgumentException(PREFIX + "receivers has the name '" + name
                    + "', expected 1 to 63 letters, digits, hyphens and underscores");
        }
        String at = PREFIX + "receivers." + name + '.';
        Receiver receiver = new Receiver(name, given.format(), events(at, given.events()),
                namespaces(at, given.namespaces()),
                () -> OutgoingCalls.url(at + "url", text(at + "url", given.url(), given.urlFile()).orElseThrow(
                        () -> new IllegalArgumentException(at + "url is missing, expected it or url-file"))),
                () -> text(at + "secret", given.secret(), given.secretFile())
                        .map(text -> secrets(at, given.format(), text.strip())).orElse(List.of()),
                () -> text(at + "authorization", null, given.authorizationFile())
                        .map(value -> OutgoingCalls.headerValue(at + "authorization-file", value)));
        var _ = List.of(receiver.url().get(), receiver.secrets().get(), receiver.authorization().get());
        return receiver;
    }

    private static Optional<String> text(String property, @Nullable Secret value, @Nullable Path file) {
        if (file == null) {
            return Optional.ofNullable(value).map(Secret::value).filter(text -> !text.isBlank());
        }
        if (value != null) {
            throw new IllegalArgumentException(property + " and its file are both set, expected one of them");
        }
        return Optional.of(OutgoingCalls.read(property + "-file", file));
    }

    private static List<SigningSecret> secrets(String at, Receiver.Format format, String text) {
        return switch (format) {
            case JSON, SLACK ->
                text.lines().filter(line -> !line.isBlank()).map(line -> secret(at, line.strip())).toList();
            case DINGTALK, FEISHU -> List.of(SigningSecret.parseOfBot(text).orElseThrow(
                    () -> new IllegalArgumentException(at + "secret is not the secret of a bot,"
                            + " expected the one word that the bot's security settings show")));
            case TEAMS, WECOM -> throw new IllegalArgumentException(at + "secret is set, but the format "
                    + format.name().toLowerCase(Locale.ROOT) + " has no signatures; remove the secret");
        };
    }

    private static SigningSecret secret(String at, String text) {
        return SigningSecret.parse(text).orElseThrow(() -> new IllegalArgumentException(at
                + "secret has another form than whsec_ and 24 to 64 bytes in Base64;"
                + " make one by: echo whsec_$(openssl rand -base64 32)"));
    }

    private static Set<EventType> events(String at, List<String> labels) {
        return labels.isEmpty()
                ? EventType.defaults()
                : labels.stream().map(label -> EventType.find(label).orElseThrow(
                        () -> new IllegalArgumentException(at + "events has '" + label + "', expected some of "
                                + Stream.of(EventType.values()).map(EventType::label).toList())))
                        .collect(Collectors.toUnmodifiableSet());
    }

    private static Set<NamespaceName> namespaces(String at, List<String> names) {
        try {
            return names.stream().map(NamespaceName::new).collect(Collectors.toUnmodifiableSet());
        } catch (InvalidArgumentException e) {
            throw new IllegalArgumentException(at + "namespaces has '" + e.value() + "', expected " + e.expected(), e);
        }
    }
}
