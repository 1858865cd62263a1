package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** Sends requests below one address, as a user who sees only the services of one test. */
record EurekaCalls(String base, String user, String password) {

    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns the calls of the admin to Roster's own API. */
    static EurekaCalls api(SharedRoster roster) {
        return new EurekaCalls(roster.process().address().resolve("/api/v1/").toString(), "admin",
                roster.process().adminPassword());
    }

    /** Makes a user for the services that begin with the user's name, and returns its calls to Eureka's port. */
    static EurekaCalls ofNewUser(SharedRoster roster, String name) {
        String password = UUID.randomUUID().toString();
        api(roster).change("PUT", "users/" + name, "{'role': 'none', 'password': '" + password + "'}");
        grant(roster, name, name + "-*");
        return new EurekaCalls("http://127.0.0.1:" + roster.ports().eureka() + "/eureka/", name, password);
    }

    static void grant(SharedRoster roster, String user, String services) {
        api(roster).change("PUT", "namespaces/default/grants/user:" + user,
                "{'grants': [{'role': 'application', 'kind': 'services', 'name': '" + services + "'}]}");
    }

    /** Returns a registration. Further fields come each after a comma, and replace those of the same name. */
    static String instance(String app, String id, String more) {
        return """
                {'instance': {'instanceId': '%s', 'hostName': 'localhost', 'app': '%s', 'ipAddr': '127.0.0.1', 'vipAddress': '%s',
                 'dataCenterInfo': {'@class': 'com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo', 'name': 'MyOwn'},
                 'leaseInfo': {'renewalIntervalInSecs': 10, 'durationInSecs': 3600}, 'lastDirtyTimestamp': 100%s}}"""
                .formatted(id, app.toUpperCase(Locale.ROOT), app, more);
    }

    String urlWithPassword() {
        return base.replace("//", "//" + user + ":" + password + "@");
    }

    /** Sends a request that must succeed. */
    void change(String method, String path, String body) {
        HttpResponse<byte[]> answer = send(method, path, body, Map.of());
        assertThat(answer.statusCode()).as("%s %s: %s", method, path, new String(answer.body(), UTF_8)).isBetween(200,
                204);
    }

    /** @param body XML or JSON, with single quotes for double ones */
    HttpResponse<byte[]> send(String method, String path, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path)).timeout(Duration.ofMinutes(2))
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)))
                .header("Content-Type", body.startsWith("<") ? "application/xml" : "application/json");
        headers.forEach(request::setHeader);
        return CLIENT.sendAsync(request.build(), BodyHandlers.ofByteArray()).join();
    }
}
