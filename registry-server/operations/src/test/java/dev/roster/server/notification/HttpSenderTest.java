package dev.roster.server.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import dev.roster.server.notification.Receiver.Format;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSenderTest {
    /** That of the example which the libraries of Standard Webhooks are tested with. */
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String NEXT = "whsec_" + Base64.getEncoder().encodeToString(new byte[32]);
    private static final Message MESSAGE = new Message("msg_p5jXN8AQM9LWM0D4loKWxJek", "{\"test\": 2432232314}");
    private static final Instant THEN = Instant.ofEpochSecond(1614265330);

    private final Inbox inbox = new Inbox();

    @AfterEach
    void close() {
        inbox.close();
    }

    @Test
    void signsThePublishedExample() {
        assertThat(send(inbox.receiver("a", Format.JSON, SECRET))).isEqualTo(Attempt.TAKEN);

        assertThat(inbox.posts.getFirst().headers())
                .containsEntry("webhook-signature", List.of("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="))
                .containsEntry("authorization", List.of("Bearer abc"));
    }

    @Test
    void theLibraryVerifiesWithEitherSecretAndRefusesAnotherBody() throws Exception {
        send(inbox.receiver("a", Format.JSON, SECRET, NEXT), new Message("msg_1", "{\"text\": \"订单\"}"), Instant.now(),
                30);

        Inbox.Post post = inbox.posts.getFirst();
        new Webhook(SECRET).verify(post.body(), post.headers());
        new Webhook(NEXT).verify(post.body(), post.headers());
        assertThatThrownBy(() -> new Webhook(SECRET).verify("{}", post.headers()))
                .isInstanceOf(WebhookVerificationException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | 120                           | true  | 120
            503 | Thu, 25 Feb 2021 15:03:10 GMT | true  | 60
            500 | soon                          | true  | 0
            408 | 99999999999999999999          | true  | 0
            404 | soon                          | false | 0
            307 | soon                          | false | 0
            """)
    void judgesAnswersAndFollowsNoRedirect(int status, String retryAfter, boolean repeatable, long seconds) {
        inbox.status = status;
        inbox.headers = Map.of("Retry-After", retryAfter, "Location", "/elsewhere");

        Attempt attempt = send(inbox.receiver("a", Format.JSON));

        assertThat(attempt.failure()).startsWith("it answered " + status);
        assertThat(attempt.repeatable()).isEqualTo(repeatable);
        assertThat(attempt.retryAfter()).hasSeconds(seconds);
        assertThat(inbox.posts).singleElement()
                .satisfies(post -> assertThat(post.headers()).doesNotContainKey("webhook-signature"));
    }

    @Test
    void givesUpOnAReceiverThatSaysNothing() {
        assertThat(send(inbox.receiver("silent", Format.JSON), MESSAGE, THEN, 1))
                .isEqualTo(new Attempt("no answer within 1000 ms", true, Duration.ZERO));
    }

    private static Attempt send(Receiver receiver) {
        return send(receiver, MESSAGE, THEN, 30);
    }

    private static Attempt send(Receiver receiver, Message message, Instant now, int seconds) {
        try (HttpSender sender = new HttpSender(null, Duration.ofSeconds(seconds), () -> now, Runnable::run)) {
            return sender.send(receiver, message).join();
        }
    }
}
