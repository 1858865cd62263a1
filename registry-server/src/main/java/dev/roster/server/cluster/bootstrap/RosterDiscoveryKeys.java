package dev.roster.server.cluster.bootstrap;

import dev.roster.server.cluster.bootstrap.DiscoveryCalls.Answer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Discovery keys through Roster's own API, which the other cluster serves without extra settings.
 *
 * @param keys the URL of the keys of a namespace
 * @param prefix of the directory, with its slash
 */
record RosterDiscoveryKeys(String keys, String prefix, DiscoveryCalls calls) implements DiscoveryKeys {
    private static final Pattern DIRECTORY = Pattern.compile("(.*?/api/v1/namespaces/[^/]+/keys)/(.+)");

    /** Returns an instance if the URL belongs to Roster's keys API. */
    static Optional<DiscoveryKeys> at(URI url, DiscoveryCalls calls) {
        Matcher parts = DIRECTORY.matcher(url.toString());
        return parts.matches()
                ? Optional.of(new RosterDiscoveryKeys(parts.group(1), parts.group(2) + "/", calls))
                : Optional.empty();
    }

    @Override
    public Optional<String> find(String name) throws IOException, InterruptedException {
        return list(prefix + name).stream().filter(entry -> entry.name().equals(name)).map(Entry::value).findFirst();
    }

    @Override
    public void create(String name, String value) throws IOException, InterruptedException {
        Answer answer = calls.send(HttpRequest.newBuilder(URI.create(keys + "/" + prefix + name))
                .header("If-None-Match", "*").header("Content-Type", "text/plain").PUT(BodyPublishers.ofString(value)));
        if (answer.status() != 201 && answer.status() != 412) {
            throw calls.unexpected(answer);
        }
    }

    @Override
    public List<Entry> list() throws IOException, InterruptedException {
        return list(prefix);
    }

    private List<Entry> list(String beginning) throws IOException, InterruptedException {
        Answer answer = calls
                .send(HttpRequest.newBuilder(URI.create(keys + "?sort=created&limit=200&prefix=" + beginning)));
        if (!answer.body().has("items")) {
            throw calls.unexpected(answer);
        }
        return answer.body().path("items").valueStream()
                .filter(item -> item.path("key").asString("").startsWith(prefix))
                .map(item -> new Entry(item.path("key").asString("").substring(prefix.length()),
                        item.path("value").asString(""), item.path("createRevision").asLong(0)))
                .toList();
    }
}
