package dev.roster.server.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import dev.roster.server.notification.Receiver.Format;
import java.net.URI;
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
                .isEqualTo(new Attempt("no response within 1000 ms", true, Duration.ZERO));
    }

    /** The expected signatures were computed with Python's hmac, by the algorithms of the two chats. */
    @Test
    void signsForDingTalkInTheQueryAndForFeishuInTheBody() {
        send(inbox.receiver("a", Format.DINGTALK, "SECexample"));
        send(inbox.receiver("a", Format.FEISHU, "example"));
        send(inbox.receiver("a", Format.FEISHU));

        assertThat(inbox.posts.getFirst().query())
                .isEqualTo("key=t0ken&timestamp=1614265330000&sign=AQwDw%2BYx8TT%2FNRJjbvBchx4bpMh9jNbq9miB4RVwc5w%3D");
        assertThat(inbox.posts.get(1).body()).isEqualTo("""
                {"test":2432232314,"timestamp":"1614265330","sign":"ORhn8nW0TaQDvwl7JrYBEvByYFtjmS10l+ncNiZN0hg="}""");
        assertThat(inbox.posts.getLast().body()).isEqualTo(MESSAGE.body());
        assertThat(inbox.posts).noneMatch(post -> post.headers().containsKey("webhook-signature"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DINGTALK | 200 | {"errcode":0,"errmsg":"ok"}
            WECOM    | 200 | {"errcode":0,"errmsg":"ok"}
            FEISHU   | 200 | {"code":0,"msg":"success","data":{}}
            FEISHU   | 200 | {"StatusCode":0,"StatusMessage":"success"}
            TEAMS    | 202 | ''
            TEAMS    | 200 | 1
            SLACK    | 200 | ok
            SLACK    | 200 | accepted
            SLACK    | 200 | {"ok":true}
            SLACK    | 200 | {"ok":{},"success":null}
            JSON     | 200 | {"code":200,"ok":false}
            """)
    void acceptsTheConfirmationOfEachFormat(Format format, int status, String body) {
        inbox.status = status;
        inbox.body = body;

        assertThat(send(inbox.receiver("a", format))).isEqualTo(Attempt.TAKEN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DINGTALK | 200 | {"errcode":310000,"errmsg":"t0ken"}    | code 310000; check the secret | false | 0
            DINGTALK | 200 | {"errcode":130101}                     | code 130101 (rate limit       | true  | 60
            DINGTALK | 200 | {"errcode":660026}                     | code 660026 (rate limit       | true  | 60
            DINGTALK | 200 | <html>t0ken</html>                     | without the result code       | false | 0
            DINGTALK | 502 | <html>t0ken</html>                     | it answered 502               | true  | 0
            FEISHU   | 200 | {"code":19021,"msg":"t0ken"}           | code 19021                    | false | 0
            FEISHU   | 200 | {"code":11232}                         | code 11232                    | true  | 60
            FEISHU   | 400 | {"code":9499,"msg":"Bad Request"}      | 400 with the error code 9499  | false | 0
            FEISHU   | 200 | {"code":9499,"msg":"too many request"} | code 9499                     | true  | 60
            FEISHU   | 503 | {"code":1}                             | 503 with the error code 1     | true  | 0
            WECOM    | 200 | {"errcode":93000,"errmsg":"t0ken"}     | code 93000                    | false | 0
            WECOM    | 200 | {"errcode":45009}                      | code 45009                    | true  | 60
            WECOM    | 200 | {"errcode":"t0ken"}                    | without the result code       | false | 0
            WECOM    | 204 | ''                                     | without the result code       | false | 0
            TEAMS    | 200 | Teams endpoint returned HTTP error 429 | code 429                      | true  | 60
            TEAMS    | 200 | Teams endpoint returned HTTP error 413 | code 413                      | false | 0
            SLACK    | 410 | channel_is_archived                    | code channel_is_archived      | false | 0
            SLACK    | 200 | {"ok":false,"error":"ratelimited"}     | code ratelimited              | true  | 60
            SLACK    | 200 | {"success":false,"error":"/a/t0ken"}   | 200 with an error             | false | 0
            SLACK    | 200 | {"ok":false,"error":{}}                | 200 with an error             | false | 0
            """)
    void findsAnErrorInTheBodyAndShowsOnlyItsCode(Format format, int status, String body, String failure,
            boolean repeatable, long seconds) {
        inbox.status = status;
        inbox.body = body;

        Attempt attempt = send(inbox.receiver("a", format));

        assertThat(attempt.failure()).contains(failure).doesNotContain("t0ken");
        assertThat(attempt.repeatable()).isEqualTo(repeatable);
        assertThat(attempt.retryAfter()).hasSeconds(seconds);
    }

    @Test
    void namesTheFormatThatAChatsHostNeeds() {
        // Only parsed; nothing is sent.
        ChatResponses chat = new ChatResponses(Format.JSON, URI.create("https://oapi.dingtalk.com/robot/send"));

        assertThat(chat.readsBody()).isTrue();
        assertThat(chat.failure(200, "{\"errcode\":40035}").orElseThrow().failure())
                .endsWith("40035; set its format to dingtalk");
    }

    @Test
    void boundsTheSizeAndTheTimeOfABody() {
        assertThat(send(inbox.receiver("endless", Format.WECOM)).failure()).contains("without the result code");
        assertThat(send(inbox.receiver("stalling", Format.JSON))).isEqualTo(Attempt.TAKEN);

        Attempt stalled = send(inbox.receiver("stalling", Format.WECOM), MESSAGE, THEN, 1);
        assertThat(stalled.failure()).endsWith("within 1000 ms");
        assertThat(stalled.repeatable()).isTrue();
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
