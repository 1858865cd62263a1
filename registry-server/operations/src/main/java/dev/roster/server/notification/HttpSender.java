package dev.roster.server.notification;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Posts messages with Standard Webhooks headers. Follows no redirects and ignores response bodies. */
final class HttpSender implements Sender, AutoCloseable {
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");

    private final HttpClient client;
    private final Duration timeout;
    private final InstantSource clock;
    private final Executor executor;

    /** @param executor provides a thread for each attempt, which blocks on the receiver */
    HttpSender(@Nullable SSLContext tls, Duration timeout, InstantSource clock, Executor executor) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
        this.timeout = timeout;
        this.clock = clock;
        this.executor = executor;
    }

    @Override
    public CompletableFuture<Attempt> send(Receiver receiver, Message message) {
        return CompletableFuture.supplyAsync(() -> attempt(receiver, message), executor)
                .exceptionally(e -> failed("the request failed with " + kind(e)));
    }

    /** Exception messages of the HTTP client are not passed on: they may quote the URL or the response. */
    private Attempt attempt(Receiver receiver, Message message) {
        HttpRequest request;
        try {
            request = request(receiver, message);
        } catch (IllegalArgumentException e) {
            return failed(String.valueOf(e.getMessage()));
        }
        try {
            HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
            response.body().close();
            return judge(response);
        } catch (HttpTimeoutException e) {
            return failed("no answer within " + timeout.toMillis() + " ms");
        } catch (ConnectException e) {
            return failed("no connection; check host and port of its URL");
        } catch (SSLException e) {
            return failed("TLS failed; check its certificate, and roster.notifications.ssl-bundle");
        } catch (IOException e) {
            return failed("the connection broke");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed("the member stops");
        }
    }

    private HttpRequest request(Receiver receiver, Message message) {
        byte[] body = message.body().getBytes(StandardCharsets.UTF_8);
        long now = clock.instant().getEpochSecond();
        HttpRequest.Builder request = HttpRequest.newBuilder(receiver.url().get()).timeout(timeout)
                .header("Content-Type", "application/json").header("User-Agent", "Roster")
                .header("webhook-id", message.id()).header("webhook-timestamp", Long.toString(now))
                .POST(BodyPublishers.ofByteArray(body));
        List<SigningSecret> secrets = receiver.secrets().get();
        if (!secrets.isEmpty()) {
            request.header("webhook-signature",
                    secrets.stream().map(one -> one.sign(message.id(), now, body)).collect(Collectors.joining(" ")));
        }
        receiver.authorization().get().ifPresent(value -> request.header("Authorization", value));
        return request.build();
    }

    private Attempt judge(HttpResponse<?> response) {
        int status = response.statusCode();
        if (status / 100 == 2) {
            return Attempt.TAKEN;
        }
        return new Attempt("it answered " + status + (status / 100 == 3 ? ", and redirects are not followed" : ""),
                status == 408 || status == 429 || status >= 500,
                response.headers().firstValue("Retry-After").map(this::pause).orElse(Duration.ZERO));
    }

    private Duration pause(String retryAfter) {
        if (SECONDS.matcher(retryAfter).matches()) {
            return Duration.ofSeconds(Long.parseLong(retryAfter));
        }
        try {
            return Duration.between(clock.instant(),
                    ZonedDateTime.parse(retryAfter, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }

    private static String kind(Throwable failure) {
        return Objects.requireNonNullElse(failure.getCause(), failure).getClass().getSimpleName();
    }

    private static Attempt failed(String why) {
        return new Attempt(why, true, Duration.ZERO);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
