package dev.roster.system.monitoring;

import static dev.roster.system.monitoring.Calls.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.monitoring.Prometheus.Cause;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** What applications do all day, as fast as members answer, with the mistakes that are no reason to wake anybody. */
final class Traffic {
    private static final int CALLERS = 6;
    private static final int STREAMS = 30;
    private static final int INSTANCES_OF_A_CALLER = 20;

    private final Calls calls;
    private final List<URI> members;
    private final LongAdder requests = new LongAdder();

    Traffic(Calls calls, List<URI> members) {
        this.calls = calls;
        this.members = members;
    }

    /** Returns how many requests were answered as expected. Any other answer fails the run. */
    long run(int rounds) {
        for (int i = 0; i < STREAMS; i++) {
            calls.watch(members.get(i % members.size()),
                    "{\"services\": [{\"name\": \"shop-%d\"}], \"configs\": [{\"name\": \"shop-%<d\"}]}"
                            .formatted(i % CALLERS));
        }

        Calls.sideBySide(IntStream.range(0, CALLERS).<Cause>mapToObj(caller -> () -> {
            for (int round = 0; round < rounds; round++) {
                round(members.get(caller % members.size()), "shop-" + caller, round);
            }
        }).toList());
        return requests.sum();
    }

    private void round(URI member, String name, int round) {
        String instance = "/services/" + name + "/instances/i" + round % INSTANCES_OF_A_CALLER;
        call(member, "PUT", instance,
                "{\"host\": \"127.0.0.1\", \"port\": %d, \"ttl\": \"PT1H\"}".formatted(1 + round % 60_000), 200, 201);
        call(member, "PUT", instance + "/heartbeat", "", 204);
        call(member, "GET", "/services/" + name, "", 200);
        calls.expect(round == 0 ? 201 : 200, member, "PUT", DEFAULT + "/configs/" + name,
                "{\"format\": \"properties\", \"content\": \"round=%d\\npassword={secret}a\"}".formatted(round),
                round == 0 ? "If-None-Match" : "If-Match", "*");
        requests.increment();
        call(member, "GET", "/configs/" + name, "", 200);
        call(member, "PUT", "/keys/" + name, "round " + round, 200, 201);
        call(member, "POST", "/counters/" + name + "/add", "{\"delta\": 1}", 200);
        if (round % 5 == 0) {
            call(member, "DELETE", instance, "", 204);
            call(member, "PUT", instance + "/heartbeat", "", 404);
            call(member, "PUT", "/configs/broken", "{\"format\": \"json\", \"content\": \"{\"}", 400);
        }
    }

    private void call(URI member, String method, String path, String body, Integer... expected) {
        var answer = calls.send(member, method, DEFAULT + path, body);
        assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isIn(List.of(expected));
        requests.increment();
    }
}
