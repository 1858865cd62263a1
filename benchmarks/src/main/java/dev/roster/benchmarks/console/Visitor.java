package dev.roster.benchmarks.console;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Asks one server for pages as a browser does, with a session and compression, and for answers of the API with a token. */
public final class Visitor implements AutoCloseable {
    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");
    private static final int OK = 200;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager()).build();
    private final URI server;
    private final String token;

    public Visitor(URI server, String token) {
        this.server = server;
        this.token = token;
    }

    public void signIn(String user, String password) throws IOException, InterruptedException {
        http.send(form("/sign-in", Map.of("username", user, "password", password)), BodyHandlers.discarding());
    }

    /** Returns the request for a page below {@code /console}. */
    public HttpRequest page(String path) {
        return toConsole(path).build();
    }

    /** Opens a page for its token against forged forms, and returns the request that posts fields to it. */
    HttpRequest form(String path, Map<String, String> fields) throws IOException, InterruptedException {
        Matcher csrf = CSRF.matcher(new String(unpacked(send(page(path))), StandardCharsets.UTF_8));
        if (!csrf.find()) {
            throw new IllegalStateException("the page " + path + " has no form");
        }
        String body = Stream.concat(Stream.of(Map.entry("_csrf", csrf.group(1))), fields.entrySet().stream())
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return toConsole(path).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(body)).build();
    }

    /** Returns the request for a path below {@code /api/v1}. */
    HttpRequest api(String path) {
        return toApi(path).build();
    }

    HttpRequest api(String path, String json) {
        return toApi(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)).build();
    }

    /** Returns the answer as it came over the wire. Any status but 200 is a failure, so no error page is measured. */
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = http.send(request, BodyHandlers.ofByteArray());
        if (answer.statusCode() != OK) {
            throw new IllegalStateException(request + " was answered " + answer.statusCode());
        }
        return answer;
    }

    static byte[] unpacked(HttpResponse<byte[]> answer) throws IOException {
        if (answer.headers().firstValue("Content-Encoding").isEmpty()) {
            return answer.body();
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(answer.body()))) {
            return in.readAllBytes();
        }
    }

    private HttpRequest.Builder toConsole(String path) {
        return HttpRequest.newBuilder(server.resolve("/console" + path)).header("Accept", "text/html")
                .header("Accept-Encoding", "gzip");
    }

    private HttpRequest.Builder toApi(String path) {
        return HttpRequest.newBuilder(server.resolve("/api/v1" + path)).header("Authorization", "Bearer " + token);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
