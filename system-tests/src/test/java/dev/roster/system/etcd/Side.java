package dev.roster.system.etcd;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A server that speaks etcd's protocols, as its clients see it.
 *
 * @param name {@code etcd} or {@code roster}
 * @param endpoint {@code http://127.0.0.1:<port>}
 */
record Side(String name, URI endpoint) {

    /** For whatever has to come, on a machine that does much else. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static Side at(String name, int port) {
        return new Side(name, URI.create("http://127.0.0.1:" + port));
    }

    /** Runs {@code etcdctl} to its end; see {@link Etcdctl#start} for the line. */
    Etcdctl.Printed ctl(String line) {
        return Etcdctl.start(this, 3, line).finish();
    }

    /** Runs {@code etcdctl} for version 2 of the API. */
    Etcdctl.Printed ctl2(String line) {
        return Etcdctl.start(this, 2, line).finish();
    }

    /**
     * Asks by HTTP/1.1. A body is said to be a form unless the headers say otherwise, as by {@code curl -d}.
     *
     * @param headers names and values in turn
     */
    HttpResponse<String> http(String method, String path, String body, String... headers) {
        return HTTP.sendAsync(request(method, path, body, headers), HttpResponse.BodyHandlers.ofString()).join();
    }

    /** Asks as {@link #http} does, and returns when the headers are there. The caller closes the lines. */
    HttpResponse<Stream<String>> stream(String method, String path, String body, String... headers) {
        return HTTP.sendAsync(request(method, path, body, headers), HttpResponse.BodyHandlers.ofLines()).join();
    }

    private HttpRequest request(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(endpoint + path)).timeout(PATIENCE)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/x-www-form-urlencoded");
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return request.build();
    }
}
