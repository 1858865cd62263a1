package dev.roster.benchmarks.cli;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** One request and nothing else. Arguments: HttpClient or HttpURLConnection, the URL, the Authorization header. */
final class MinimalGet {
    private MinimalGet() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        URI uri = URI.create(args[1]);
        if (args[0].equals("HttpClient")) {
            // Left open, the client would delay the JVM's exit by 300 ms.
            try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                System.out.println(http.send(HttpRequest.newBuilder(uri).header("Authorization", args[2]).build(),
                        HttpResponse.BodyHandlers.ofString()).body());
            }
        } else {
            var connection = uri.toURL().openConnection();
            connection.setRequestProperty("Authorization", args[2]);
            connection.getInputStream().transferTo(System.out);
        }
    }
}
