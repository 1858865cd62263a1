package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A random sequence of requests of version 2. {@code -Droster.etcd.operations} sets its length, {@code -Droster.etcd.seed} chooses another. */
@BesideEtcd
@Tag("compat")
class RandomV2IT {

    private static final int OPERATIONS = Integer.getInteger("roster.etcd.operations", 1500);

    /** None begins with another: from its history, etcd tells a watch of /ab that the directory /a is gone. */
    private static final List<String> NAMES = List.of("a", "a", "b", "b", "_h", "ü +%");

    private static final List<String> VALUES = List.of("1", "1", "1", "2", "2", "", "<a href=\"x\">&=;+\\\n\0 日本 😀");
    private static final List<String> ODD_PARAMETERS = List.of("prevIndex=x", "prevIndex=",
            "prevIndex=18446744073709551615",
            "waitIndex=18446744073709551616", "waitIndex=%2B1", "recursive=yes", "sorted=", "wait=no", "dir=tRUE",
            "quorum=2", "stream",
            "noValueOnSuccess=x", "ttl=-1", "ttl=1.5", "ttl=", "prevExist=", "refresh=x", "refresh=true", "value=q",
            "unknown=1");
    private static final int OPEN_WATCHES = 6;

    private final long seed = Long.getLong("roster.etcd.seed", 1);
    private final Random random = new Random(seed);
    private final Deque<Open> open = new ArrayDeque<>();
    private final Map<String, Long> modified = new HashMap<>();
    private final V2Pair pair;

    private record Open(String key, long since, V2Pair.Watches watches) {}

    RandomV2IT(SideBySide both) {
        pair = new V2Pair(both);
    }

    @Test
    @Timeout(600)
    void answersAsEtcdDoes() {
        System.out.println("RandomV2IT: -Droster.etcd.seed=" + seed);
        for (int i = 0; i < OPERATIONS; i++) {
            // Seldom, since etcd looks for what is due only twice a second.
            if (i % 200 == 100) {
                expire();
            } else {
                step();
            }
        }
        open.forEach(this::finish);

        System.out.println("RandomV2IT: no difference in " + pair.seen());
        assertThat(pair.seen()).containsKeys("get", "set", "create", "update", "delete", "100", "102", "104",
                "watched set", "watched expire");
    }

    private void step() {
        String key = key();
        int choice = random.nextInt(100);
        if (choice < 20) {
            pair.ask(chance(10) ? "HEAD" : "GET", key + maybe(10, "/"),
                    flag(50, "recursive") + maybe(50, "sorted=true&") + maybe(20, "quorum=true&" + flag(20, "wait"))
                            + odd(),
                    "");
        } else if (choice < 68) {
            write("PUT", key, maybe(35, "prevExist=" + chance(60) + "&") + conditions(key));
        } else if (choice < 73) {
            write("POST", key, "");
        } else if (choice < 90) {
            pair.ask("DELETE", key,
                    flag(40, "dir") + flag(25, "recursive") + flag(5, "noValueOnSuccess") + conditions(key) + odd(),
                    "");
        } else {
            watch(key);
        }
    }

    private void write(String method, String key, String conditions) {
        boolean refresh = chance(12);
        String form = maybe(refresh ? 5 : 90, "value=" + value() + "&") + (refresh ? "refresh=true&" : "")
                + maybe(refresh ? 95 : 25, "ttl=" + random.nextInt(1, 9) * V2Pair.TTL_STEP + "&");
        String query = conditions + flag(6, "dir") + flag(5, "noValueOnSuccess") + odd();
        JsonNode answer = chance(85) ? pair.ask(method, key, query, form) : pair.ask(method, key, form + query, "");
        if (answer.has("action")) {
            modified.put(key, pair.index());
        }
    }

    private String conditions(String key) {
        return maybe(15, "prevValue=" + value() + "&")
                + maybe(15, "prevIndex=" + (chance(75) ? modified.getOrDefault(key, 0L) : 1) + "&");
    }

    private void watch(String key) {
        long since = switch (random.nextInt(6)) {
            case 0 -> Math.max(1, pair.index() - random.nextInt(30));
            case 1 -> Math.max(1, pair.index() - random.nextInt(997, 1003));
            case 2 -> pair.index() + random.nextInt(1, 30);
            default -> 0;
        };
        // A stream of etcd that begins in the past stalls after one event.
        String stream = since == 0 || since > pair.index() ? flag(50, "stream") : "";
        open.add(new Open(key, since,
                pair.watch(key, "wait=true&" + flag(60, "recursive") + stream + "waitIndex=" + since)));
        if (open.size() > OPEN_WATCHES) {
            finish(open.remove());
        }
    }

    /** Ends with an event that the watch must see, so that whatever came before, too much or too little, shows without waiting. */
    private void finish(Open watch) {
        do {
            touch(watch.key(), "");
        } while (pair.index() < watch.since());
        watch.watches().compareUpTo(pair.index());
    }

    private void expire() {
        String key = key();
        touch(key, "ttl=0");
        pair.awaitExpiry(key);
    }

    /** Changes a node, whatever is there. */
    private void touch(String key, String ttl) {
        JsonNode answer = pair.ask("PUT", key, ttl, "value=1");
        switch (answer.path("errorCode").asInt(0)) {
            case 102 -> pair.ask("PUT", key, ttl, "prevExist=true");
            case 104 -> {
                pair.ask("DELETE", answer.path("cause").asString(), "", "");
                touch(key, ttl);
            }
            default -> assertThat(answer.has("action")).as("%s", answer).isTrue();
        }
    }

    /** Little is put below "file": all other names soon are directories, which refuse most requests. */
    private String key() {
        int depth = chance(5) ? 0 : any(List.of(1, 1, 1, 2, 2, 3));
        return "/random" + Stream.generate(() -> "/" + any(NAMES)).limit(depth).collect(Collectors.joining())
                + maybe(55, "/file");
    }

    private String value() {
        return URLEncoder.encode(any(VALUES), UTF_8);
    }

    private String odd() {
        return maybe(5, any(ODD_PARAMETERS) + maybe(50, "&" + any(ODD_PARAMETERS)));
    }

    private String flag(int percent, String name) {
        return chance(percent) ? name + "=" + any(List.of("true", "1", "T")) + "&" : maybe(10, name + "=False&");
    }

    private String maybe(int percent, String text) {
        return chance(percent) ? text : "";
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
