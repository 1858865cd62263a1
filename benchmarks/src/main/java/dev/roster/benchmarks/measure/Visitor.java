package dev.roster.benchmarks.measure;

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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Asks one server for pages as a browser does, with a session and compression. */
public final class Visitor implements AutoCloseable {
    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");
    private static final int OK = 200;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager()).build();
    private final URI server;
    private String csrf = "";

    public Visitor(URI server) {
        this.server = server;
    }

    public void signIn(String user, String password) throws IOException, InterruptedException {
        readToken("/sign-in");
        http.send(form("/sign-in", Map.of("username", user, "password", password)), BodyHandlers.discarding());
        readToken("/account");
    }

    private void readToken(String path) throws IOException, InterruptedException {
        csrf = CSRF.matcher(new String(unpacked(send(page(path))), StandardCharsets.UTF_8)).results().findFirst()
                .orElseThrow().group(1);
    }

    /** Returns the request for a page below {@code /console}. */
    public HttpRequest page(String path) {
        return toConsole(path).build();
    }

    /** Returns the request that posts fields to a page, with the session's token against forged forms. */
    public HttpRequest form(String path, Map<String, String> fields) {
        String body = Stream.concat(Stream.of(Map.entry("_csrf", csrf)), fields.entrySet().stream())
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return toConsole(path).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(body)).build();
    }

    /** Returns the answer as it came over the wire. Any status but 200 is a failure, so no error page is measured. */
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = http.send(request, BodyHandlers.ofByteArray());
        if (answer.statusCode() != OK) {
            throw new IllegalStateException(request + " was answered " + answer.statusCode());
        }
        return answer;
    }

    private static byte[] unpacked(HttpResponse<byte[]> answer) throws IOException {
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

    @Override
    public void close() {
        http.shutdownNow();
    }
}
