package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks etcd and Roster the same at {@code /v2/keys}, and fails at the first answer that differs in status, index or body. Indexes
 * are made equal at the start, so they are compared as they are. Of times only this is compared: whether there is an expiration,
 * and the time to live in {@link #TTL_STEP}s.
 */
final class V2Pair {

    /** Far more seconds than a test takes. */
    static final int TTL_STEP = 100_000;

    private final SideBySide both;
    private final Map<String, Integer> seen = new TreeMap<>();
    private long index;

    V2Pair(SideBySide both) {
        this.both = both;
        index = alignIndexes(both);
    }

    /** Writes to the server that is behind until both have the same index, and returns that. */
    static long alignIndexes(SideBySide both) {
        long etcd = count(both.etcd());
        long roster = count(both.roster());
        while (etcd < roster) {
            etcd = count(both.etcd());
        }
        while (roster < etcd) {
            roster = count(both.roster());
        }
        return etcd;
    }

    private static long count(Side side) {
        HttpResponse<String> answer = side.http("PUT", "/v2/keys/_aligned", "value=");
        assertThat(answer.statusCode()).as(answer.body()).isIn(200, 201);
        return indexOf(answer);
    }

    long index() {
        return index;
    }

    /** Returns how often each action and each error code was compared. */
    Map<String, Integer> seen() {
        return seen;
    }

    /** Returns the answer that both have given. */
    JsonNode ask(String method, String key, String query, String form) {
        String target = target(key, query);
        String request = method + " " + target + " " + form;
        HttpResponse<String> etcd = both.etcd().http(method, target, form);
        HttpResponse<String> roster = both.roster().http(method, target, form);
        JsonNode expected = parse(etcd.body());
        if (!query.contains("sorted=true")) {
            sort(expected.path("node"));
        }
        assertThat(head(roster) + parse(roster.body())).as(request).isEqualTo(head(etcd) + expected);
        index = Math.max(index, indexOf(etcd));
        note("", expected);
        return expected;
    }

    /** Returns when both have begun the watch, or refused it. */
    Watches watch(String key, String query) {
        Watches watches = new Watches(target(key, query));
        assertThat(head(watches.roster)).as(watches.target).isEqualTo(head(watches.etcd));
        return watches;
    }

    /** Waits until both have removed a node to which the last change gave no time to live. Either may have done so already. */
    void awaitExpiry(String key) {
        index++;
        new Watches(target(key, "wait=true&waitIndex=" + index)).compareUpTo(index);
    }

    /** The same watch at both. */
    final class Watches {

        private final String target;
        private final HttpResponse<Stream<String>> etcd;
        private final HttpResponse<Stream<String>> roster;

        private Watches(String target) {
            this.target = target;
            etcd = both.etcd().stream("GET", target, "");
            roster = both.roster().stream("GET", target, "");
        }

        /** Reads both to their end, or to the event with an index, and closes them. */
        void compareUpTo(long last) {
            // etcd tells a stream twice that the watched node itself is gone.
            List<JsonNode> expected = read(etcd, last).stream().distinct().toList();
            assertThat(read(roster, last)).as(target).isNotEmpty().hasToString(expected.toString());
            expected.forEach(event -> note("watched ", event));
        }

        private static List<JsonNode> read(HttpResponse<Stream<String>> answer, long last) {
            List<JsonNode> events = new ArrayList<>();
            try (Stream<String> body = answer.body()) {
                Iterator<String> lines = body.iterator();
                while ((events.isEmpty() || events.getLast().at("/node/modifiedIndex").asLong(0) < last)
                        && lines.hasNext()) {
                    events.add(parse(lines.next()));
                }
            }
            return events;
        }
    }

    private void note(String opening, JsonNode answer) {
        if (!answer.isMissingNode()) {
            seen.merge(opening + answer.path(answer.has("action") ? "action" : "errorCode").asString(), 1,
                    Integer::sum);
        }
    }

    private static String target(String key, String query) {
        return "/v2/keys" + URLEncoder.encode(key, UTF_8).replace("+", "%20").replace("%2F", "/") + "?" + query;
    }

    private static long indexOf(HttpResponse<?> answer) {
        return answer.headers().firstValueAsLong("X-Etcd-Index").orElseThrow();
    }

    private static String head(HttpResponse<?> answer) {
        return answer.statusCode() + " at " + indexOf(answer) + " " + answer.headers().allValues("Content-Type")
                + Stream.of("X-Etcd-Cluster-Id", "X-Raft-Index", "X-Raft-Term")
                        .filter(answer.headers().map()::containsKey).toList();
    }

    private static JsonNode parse(String body) {
        JsonNode answer = JsonMapper.shared().readTree(body);
        hideTimes(answer);
        return answer;
    }

    private static void hideTimes(JsonNode json) {
        if (json instanceof ObjectNode node && node.has("expiration")) {
            node.put("expiration", "<time>");
            long ttl = node.path("ttl").asLong(0);
            if (ttl > 0) {
                node.put("ttl", Math.ceilDiv(ttl, TTL_STEP));
            } else {
                node.remove("ttl");
            }
        }
        json.forEach(V2Pair::hideTimes);
    }

    private static void sort(JsonNode node) {
        if (node.get("nodes") instanceof ArrayNode nodes) {
            List<JsonNode> sorted = nodes.valueStream()
                    .sorted(Comparator.comparing(child -> child.path("key").asString())).toList();
            nodes.removeAll().addAll(sorted).forEach(V2Pair::sort);
        }
    }
}
