package dev.roster.server.cluster.bootstrap;

import dev.roster.server.cluster.bootstrap.DiscoveryCalls.Answer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Discovery keys through etcd's v2 API. */
record EtcdDiscoveryKeys(URI directory, DiscoveryCalls calls) implements DiscoveryKeys {
    private static final int KEY_NOT_FOUND = 100;
    private static final int KEY_EXISTS = 105;

    @Override
    public Optional<String> find(String name) throws IOException, InterruptedException {
        return node(HttpRequest.newBuilder(URI.create(directory + "/" + name)), KEY_NOT_FOUND)
                .map(node -> node.path("value").asString(""));
    }

    @Override
    public void create(String name, String value) throws IOException, InterruptedException {
        var _ = node(HttpRequest.newBuilder(URI.create(directory + "/" + name + "?prevExist=false"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString("value=" + URLEncoder.encode(value, StandardCharsets.UTF_8))), KEY_EXISTS);
    }

    @Override
    public List<Entry> list() throws IOException, InterruptedException {
        return node(HttpRequest.newBuilder(directory), KEY_NOT_FOUND).stream()
                .flatMap(node -> node.path("nodes").valueStream()).filter(node -> node.has("value"))
                .map(node -> new Entry(node.path("key").asString("").replaceFirst(".*/", ""),
                        node.path("value").asString(""), node.path("createdIndex").asLong(0)))
                .toList();
    }

    /** Returns the response's node; empty for the one expected error code. */
    private Optional<JsonNode> node(HttpRequest.Builder request, int expectedError)
            throws IOException, InterruptedException {
        Answer answer = calls.send(request);
        if (answer.body().path("errorCode").asInt(0) == expectedError) {
            return Optional.empty();
        }
        if (!answer.body().has("node")) {
            throw calls.unexpected(answer);
        }
        return Optional.of(answer.body().path("node"));
    }
}
