package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.notification.EventType;
import dev.roster.server.notification.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class NotificationPropertiesTest {
    private static final String OPS = "roster.notifications.receivers.ops.";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url                | ftp://example.org/s3cret       | url is not a URL
            url                | https://me:s3cret@example.org/ | without user and password
            url                | https://example.org/s3cret x   | url is not a URL
            url                | ''                             | url is missing
            url-file           | url                            | are both set
            secret             | s3cret                         | openssl rand
            secret             | whsec_s3cretAA                 | 24 to 64 bytes
            secret-file        | none                           | expected a file
            events             | service.down                   | service.unhealthy
            namespaces         | Shop                           | lower-case
            """)
    void refusesAReceiverThatCannotWorkAndShowsNoSecret(String name, String value, String told) {
        Map<String, String> given = new HashMap<>(Map.of(OPS + "url", "https://example.org/s3cret"));
        given.put(OPS + name, value);

        assertThatThrownBy(() -> bind(given).checkedReceivers()).isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll(OPS, told).hasMessageNotContaining("s3cret").hasNoCause();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            teams    | s3cret          | has no signatures
            wecom    | s3cret          | has no signatures
            dingtalk | s3cret and more | not the secret of a bot
            feishu   | whsec_s3cret    | not the secret of a bot
            """)
    void rejectsASecretThatTheChatCannotCheck(String format, String secret, String told) {
        Map<String, String> given = Map.of(OPS + "url", "https://example.org/", OPS + "format", format, OPS + "secret",
                secret);

        assertThatThrownBy(() -> bind(given).checkedReceivers()).isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll(OPS + "secret", told).hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource({"dingtalk", "feishu"})
    void takesTheSecretOfABot(String format) {
        assertThat(
                bind(Map.of(OPS + "url", "https://example.org/", OPS + "format", format, OPS + "secret", "SEC12ab\n"))
                        .checkedReceivers().getFirst().secrets().get())
                .hasSize(1);
    }

    @Test
    void readsFilesAnewForEachMessage(@TempDir Path folder) throws IOException {
        Path url = Files.writeString(folder.resolve("url"), "https://example.org/old\n");
        Receiver receiver = bind(Map.of(OPS + "url-file", url.toString())).checkedReceivers().getFirst();

        Files.writeString(url, "https://example.org/new\n");

        assertThat(receiver.url().get()).hasPath("/new");
        assertThat(receiver.events()).hasSize(EventType.values().length - 3)
                .doesNotContain(EventType.CONFIG_PUBLISHED, EventType.ROLLOUT_PROGRESSED, EventType.SECRET_ROTATED);
    }

    @ParameterizedTest
    @CsvSource({"https://example.org", "https://example.org/", "https://example.org/console/"})
    void takesTheAddressOfTheServerForThatOfItsConsole(String given) {
        assertThat(bind(Map.of("roster.notifications.console-url", given)).consoleUrl())
                .isEqualTo("https://example.org/console");
    }

    private static NotificationProperties bind(Map<String, String> given) {
        return new Binder(new MapConfigurationPropertySource(given)).bindOrCreate("roster.notifications",
                NotificationProperties.class);
    }
}
