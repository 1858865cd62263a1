package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.cloud.History.Counter;
import dev.roster.system.cloud.History.Hold;
import dev.roster.system.cloud.History.Life;
import dev.roster.system.cloud.History.Lookup;
import dev.roster.system.cloud.History.Pulse;
import dev.roster.system.cloud.History.Read;
import dev.roster.system.cloud.History.Write;
import dev.roster.system.cloud.Members.Answer;
import dev.roster.system.cloud.Members.Edge;
import io.etcd.jetcd.KV;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients of all kinds at once, each on a thread of its own: instances that live and die, readers at every member, writers of
 * configuration and keys, and rivals for a lock. They note in a {@link History} what they are told.
 */
final class Crowd implements AutoCloseable {

    private static final int MORTALS_OF_A_KIND = 2;
    private static final long SESSION_SECONDS = 10;
    private static final String PULSE = "/api/v1/namespaces/default/services/pulse/instances/only";

    private final Members members;
    private final CrowdService service;
    private final History history;
    private final Random random;
    private final ExecutorService actors = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService observers = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ports = new AtomicInteger(1000);

    private interface Step {

        void take() throws InterruptedException;
    }

    Crowd(Members members, Duration ttl, History history, Random random) {
        this.members = members;
        this.service = new CrowdService(members, ttl);
        this.history = history;
        this.random = random;
    }

    void start() throws InterruptedException {
        members.insist(Edge.API, "PUT", PULSE, "{\"host\": \"127.0.0.1\", \"port\": 1, \"ttl\": \"PT10M\"}").ok();
        IntStream.range(0, members.cluster().members().size()).forEach(this::observe);
        for (Edge edge : CrowdService.WRITERS) {
            repeat(actors, 0, () -> live(edge, Integer.MAX_VALUE));
            for (int i = 0; i < MORTALS_OF_A_KIND; i++) {
                Random own = new Random(random.nextLong());
                repeat(actors, own.nextInt(1000), () -> live(edge, own.nextInt(12)));
            }
        }
        for (Counter counter : Counter.values()) {
            AtomicLong value = new AtomicLong();
            repeat(actors, 2000, () -> write(counter, value.incrementAndGet()));
        }
        repeat(actors, 1000, this::contend);
        repeat(actors, 1100, this::contend);
        await("the lock has been held").atMost(AllClientsIT.PATIENCE).failFast(() -> assertThat(failures).isEmpty())
                .until(() -> !history.all(Hold.class).isEmpty());
    }

    /** Lets all instances fall silent, and goes on reading until every reader at every member has seen that. */
    void dieOut() {
        actors.close();
        long silent = History.now();
        int readers = CrowdService.READERS.size() * members.cluster().members().size();
        await("no reader shows an instance").atMost(AllClientsIT.PATIENCE)
                .failFast(() -> assertThat(failures).isEmpty())
                .untilAsserted(() -> assertThat(history.all(Lookup.class).stream()
                        .filter(lookup -> lookup.began() > silent && lookup.ports().isEmpty()).map(Lookup::reader)
                        .distinct()).hasSize(readers));
        observers.close();
        assertThat(failures).isEmpty();
    }

    @Override
    public void close() {
        actors.shutdownNow();
        observers.shutdownNow();
    }

    private void observe(int member) {
        // A pulse that waits for a dead leader must not keep the next from finding the new one.
        repeat(observers, 600, () -> Thread.startVirtualThread(() -> attempt(() -> feelPulse(member))));
        CrowdService.READERS.forEach(edge -> repeat(observers, 1000, () -> lookUp(edge, member)));
        Stream.of(Counter.values()).forEach(counter -> repeat(observers, 2000, () -> read(counter, member)));
    }

    private void repeat(ExecutorService threads, long pauseMillis, Step step) {
        long offset = random.nextLong(pauseMillis + 1);
        threads.execute(() -> attempt(() -> {
            Thread.sleep(offset);
            while (!threads.isShutdown()) {
                step.take();
                Thread.sleep(pauseMillis);
            }
        }));
    }

    private void attempt(Step step) {
        try {
            step.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | AssertionError e) {
            // The edge of a client's thread: the test is told at its end.
            System.out.println(History.now() + " ms: a client fails with " + e);
            failures.add(e);
        }
    }

    private void feelPulse(int member) throws InterruptedException {
        if (members.ask(member, Edge.API, "PUT", PULSE + "/heartbeat", "").map(Answer::ok).isPresent()) {
            long at = History.now();
            members.ask(member, Edge.API, "GET", "/api/v1/cluster", "")
                    .ifPresent(status -> history.add(new Pulse(at, status.json().required("term").asLong())));
        }
    }

    /** An instance never registers again: a heartbeat that is refused fails the test. */
    private void live(Edge edge, int heartbeats) throws InterruptedException {
        int port = ports.incrementAndGet();
        service.register(edge, port).ok();
        Answer last = service.heartbeat(edge, port).ok();
        long born = History.now();
        for (int i = 0; i < heartbeats && !actors.isShutdown(); i++) {
            Thread.sleep(1000);
            last = service.heartbeat(edge, port).ok();
        }
        history.add(new Life(edge.name(), port, born, last.sent(), History.now()));
    }

    private void lookUp(Edge edge, int member) throws InterruptedException {
        long began = History.now();
        service.lookUp(edge, member).ifPresent(
                shown -> history.add(new Lookup(edge + " at m" + (member + 1), began, History.now(), shown)));
    }

    private void write(Counter counter, long value) throws InterruptedException {
        switch (counter) {
            case CONFIG -> members.publish("crowd", "count=" + value);
            case KV -> members.put("crowd/count", Long.toString(value));
        }
        history.add(new Write(counter, value, History.now()));
    }

    private void read(Counter counter, int member) throws InterruptedException {
        long began = History.now();
        Optional<Long> value = switch (counter) {
            case CONFIG -> members.ask(member, Edge.CONFIG, "GET", "/crowd/default", "")
                    .map(answer -> answer.json().at("/propertySources/0/source/count").asLong(0));
            case KV -> members.ask(member, Edge.CONSUL, "GET", "/v1/kv/crowd/count?raw", "")
                    .map(answer -> answer.status() == 404 ? 0 : answer.json().asLong());
        };
        value.ifPresent(count -> history.add(new Read(counter, "m" + (member + 1), count, began)));
    }

    /** Tries the lock once, with a session of its own whose end gives it back. */
    private void contend() throws InterruptedException {
        Answer created = members.insist(Edge.CONSUL, "PUT", "/v1/session/create",
                "{\"TTL\": \"%ds\", \"LockDelay\": \"0s\"}".formatted(SESSION_SECONDS));
        String session = created.json().required("ID").asString();
        long promised = created.sent() + SESSION_SECONDS * 1000;
        Answer acquired = members.insist(Edge.CONSUL, "PUT", "/v1/kv/crowd/lock?acquire=" + session, "");
        long from = History.now();
        if (from < promised && acquired.json().asBoolean()) {
            Thread.sleep(1500);
            history.add(new Hold(session, from, Math.min(History.now(), promised)));
        }
        members.insist(Edge.CONSUL, "PUT", "/v1/session/destroy/" + session, "").ok();
    }
}
