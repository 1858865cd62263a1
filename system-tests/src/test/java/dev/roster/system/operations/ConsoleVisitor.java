package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Somebody at a browser without script, who signs in to the console and looks at pages. */
public final class ConsoleVisitor implements AutoCloseable {

    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");

    private final HttpClient browser;
    private final URI console;

    /**
     * Opens a browser.
     *
     * @param server where the console is, without a path
     * @param tls whom the browser trusts, and the certificate that it shows
     */
    public ConsoleVisitor(URI server, SSLContext tls) {
        this.browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.NORMAL).sslContext(tls).build();
        this.console = server;
    }

    public HttpResponse<String> open(String path) throws IOException, InterruptedException {
        return browser.send(HttpRequest.newBuilder(console.resolve(path)).build(), BodyHandlers.ofString());
    }

    /** Fills the form in; returns the page that comes of it. */
    public HttpResponse<String> signIn(String user, String password) throws IOException, InterruptedException {
        Matcher csrf = CSRF.matcher(open("/console/sign-in").body());
        assertThat(csrf.find()).isTrue();
        String form = "username=" + user + "&password=" + URLEncoder.encode(password, StandardCharsets.UTF_8)
                + "&_csrf=" + URLEncoder.encode(csrf.group(1), StandardCharsets.UTF_8);
        return browser.send(HttpRequest.newBuilder(console.resolve("/console/sign-in"))
                .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form))
                .build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        browser.close();
    }
}
