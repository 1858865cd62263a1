package dev.roster.server.console;

import dev.roster.console.browser.Browser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.stream.Collectors;
import static org.assertj.core.api.Assertions.assertThat;

/** Files as a browser saves them: bytes, where pages are text. */
final class Downloads {

    private Downloads() {}

    /** Returns the file behind a link of the present page. */
    static byte[] save(Browser browser, String link) throws IOException, InterruptedException {
        String cookies = browser.cookies().entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> answer = http
                    .send(HttpRequest.newBuilder(URI.create(browser.link(link).absUrl("href")))
                            .header("Cookie", cookies).build(), BodyHandlers.ofByteArray());
            assertThat(answer.headers().firstValue("Content-Disposition").orElse("")).startsWith("attachment");
            return answer.body();
        }
    }
}
