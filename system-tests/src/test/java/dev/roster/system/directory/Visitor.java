package dev.roster.system.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of the API, and a browser for links and forms. Unlike a real browser it runs no script, and ignores the
 * attributes {@code SameSite} and {@code Secure} of cookies.
 */
public final class Visitor implements AutoCloseable {
    public static final String DENIED = "401";

    private static final Pattern FORM = Pattern.compile("(?s)<form\\b.*?</form>");
    private static final Pattern LINK = Pattern.compile("(?s)<a\\b.*?</a>");
    private static final Pattern HIDDEN = Pattern.compile("<input[^>]*type=\"hidden\"[^>]*>");

    private final URI server;
    private final HttpClient program;
    private final HttpClient browser;

    public Visitor(RosterProcess server) {
        this(server.address(), HttpClient.newBuilder());
    }

    public Visitor(URI server, HttpClient.Builder http) {
        this.server = server;
        this.program = http.version(HttpClient.Version.HTTP_1_1).build();
        this.browser = http.cookieHandler(new Cookies()).build();
    }

    /** Browsers send secure cookies to {@code http://localhost}, which Keycloak relies on, and never quote a value. */
    private static final class Cookies extends CookieManager {
        @Override
        public Map<String, List<String>> get(URI uri, Map<String, List<String>> headers) throws IOException {
            getCookieStore().getCookies().forEach(cookie -> {
                cookie.setSecure(false);
                cookie.setVersion(0);
            });
            return super.get(uri, headers);
        }
    }

    public static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the caller's name and role, such as {@code eve@ldap admin}, or the status of a failure. */
    public String identity(String authorization) throws IOException, InterruptedException {
        HttpResponse<String> response = send("GET", "/identity", authorization, "");
        if (response.statusCode() != 200) {
            return String.valueOf(response.statusCode());
        }
        JsonNode identity = JsonMapper.shared().readTree(response.body());
        return identity.path("name").asString() + " " + identity.path("role").asString();
    }

    /** Returns an {@code Authorization} header with a new token of the caller. */
    public String issueToken(String authorization) throws IOException, InterruptedException {
        return "Bearer "
                + call("POST", "/tokens", authorization, "{\"description\": \"script\"}").required("secret").asString();
    }

    /** Makes a call that must succeed. */
    public JsonNode call(String method, String path, String authorization, String json)
            throws IOException, InterruptedException {
        return json(send(method, path, authorization, json));
    }

    /** Returns the body of a response that must be a success. */
    public static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as("%s: %s", response.request(), response.body()).isBetween(200, 204);
        return JsonMapper.shared().readTree(response.body());
    }

    public HttpResponse<String> send(String method, String path, String authorization, String json)
            throws IOException, InterruptedException {
        return send(method, path, authorization, json, Map.of());
    }

    public HttpResponse<String> send(String method, String path, String authorization, String json,
            Map<String, String> headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = api(method, path, authorization, json);
        headers.forEach(request::header);
        return program.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Opens a stream, and returns all its events once the server has ended it. */
    public CompletableFuture<String> watch(String authorization, String json) throws IOException, InterruptedException {
        HttpResponse<Stream<String>> response = program.send(api("POST", "/watch", authorization, json).build(),
                HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.supplyAsync(() -> response.body().collect(Collectors.joining("\n")),
                Thread::startVirtualThread);
    }

    private HttpRequest.Builder api(String method, String path, String authorization, String json) {
        return request("/api/v1" + path).header("Authorization", authorization)
                .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(json));
    }

    public HttpResponse<String> signIn(String name, String password) throws IOException, InterruptedException {
        return submit(open("/console/sign-in"), "id=\"password\"", Map.of("username", name, "password", password));
    }

    void signOut() throws IOException, InterruptedException {
        assertThat(submit(account(), "/console/sign-out", Map.of()).body()).contains("name=\"password\"");
    }

    /** Returns the account page, or the sign-in page to which it redirects. */
    public HttpResponse<String> account() throws IOException, InterruptedException {
        return open("/console/account");
    }

    /** Fails on an error page, which shows neither. */
    public boolean isSignedIn() throws IOException, InterruptedException {
        HttpResponse<String> page = account();
        assertThat(page.statusCode()).as(() -> text(page)).isEqualTo(200);
        return !page.uri().getPath().equals("/console/sign-in");
    }

    /** Opens a path of the server, or a full address. */
    public HttpResponse<String> open(String address) throws IOException, InterruptedException {
        return navigate(request(address));
    }

    /** Follows the first link whose HTML contains a text. */
    public HttpResponse<String> follow(HttpResponse<String> page, String text)
            throws IOException, InterruptedException {
        return open(page.uri().resolve(attribute(find(page, LINK, text), "href")).toString());
    }

    /** Posts the first form whose HTML contains a text, with its hidden fields and the given ones. */
    public HttpResponse<String> submit(HttpResponse<String> page, String text, Map<String, String> typed)
            throws IOException, InterruptedException {
        String form = find(page, FORM, text);
        Map<String, String> fields = new LinkedHashMap<>(typed);
        HIDDEN.matcher(form).results().map(MatchResult::group)
                .forEach(input -> fields.putIfAbsent(attribute(input, "name"), attribute(input, "value")));
        return navigate(request(page.uri().resolve(attribute(form, "action")).toString())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(fields.entrySet().stream()
                        .map(field -> field.getKey() + "=" + encode(field.getValue()))
                        .collect(Collectors.joining("&")))));
    }

    /** Returns a page without its tags. */
    public static String text(HttpResponse<String> page) {
        return page.body().replaceAll("(?s)<script.*?</script>|<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    /** Follows 20 redirects as browsers do; the JDK's client stops earlier. */
    private HttpResponse<String> navigate(HttpRequest.Builder first) throws IOException, InterruptedException {
        HttpRequest.Builder next = first;
        for (int redirects = 0; redirects <= 20; redirects++) {
            HttpResponse<String> page = browser.send(next.header("Accept", "text/html").build(),
                    HttpResponse.BodyHandlers.ofString());
            if (page.statusCode() / 100 != 3) {
                return page;
            }
            next = request(page.uri().resolve(page.headers().firstValue("Location").orElseThrow()).toString());
        }
        throw new AssertionError("too many redirects after " + first.build());
    }

    private static String find(HttpResponse<String> page, Pattern element, String text) {
        return element.matcher(page.body()).results().map(MatchResult::group).filter(html -> html.contains(text))
                .findFirst().orElseThrow(() -> new AssertionError("no '" + text + "' in " + page + ": " + text(page)));
    }

    private static String attribute(String html, String name) {
        Matcher value = Pattern.compile("\\s" + name + "=\"([^\"]*)\"").matcher(html);
        return value.find() ? value.group(1).replace("&amp;", "&") : "";
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve(path)).timeout(DirectoryServer.PATIENCE);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        program.shutdownNow();
        browser.shutdownNow();
    }
}
