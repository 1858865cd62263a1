package dev.roster.server.agent.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.services.ConsulServices;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsulWriteQueueTest {
    private static final String TOKEN = "Bearer secret";
    private static final ConsulWrite REGISTER = write("service/register", "{'Meta':{'ID':'x'},'ID':'','name':'a'}");

    private Instant now = Instant.ofEpochMilli(7);
    private AnswerCache store;
    private ConsulWriteQueue queue;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        store = new AnswerCache(directory, new AnswerCache.Limits(1 << 20, Duration.ofDays(3)), () -> now,
                new Random(1), new SimpleMeterRegistry());
        queue = new ConsulWriteQueue(store, () -> now);
    }

    private static ConsulWrite write(String path, String body) {
        return ConsulWrite.read("/v1/agent/" + path, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
    }

    private void add(ConsulWrite... writes) {
        Stream.of(writes).forEach(write -> assertThat(queue.add(write, TOKEN, true)).isTrue());
    }

    private List<ConsulWrite> drain() throws InterruptedException {
        List<ConsulWrite> sent = new ArrayList<>();
        while (!queue.isEmpty()) {
            sent.add(queue.awaitFirst().write());
            queue.remove(queue.awaitFirst());
        }
        return sent;
    }

    @Test
    void keepsOnlyTheWritesThatStillHaveAnEffect() throws InterruptedException {
        ConsulWrite deregister = write("service/deregister/a", "");
        ConsulWrite fail = write("check/fail/service:a", "");
        ConsulWrite removeCheck = write("check/deregister/c", "");

        add(REGISTER, write("check/register", "{'Name':'d','service_id':'a'}"), deregister, REGISTER, deregister,
                REGISTER, write("check/pass/service%3Aa", ""), REGISTER, fail, removeCheck, REGISTER);

        assertThat(drain()).containsExactly(deregister, REGISTER, fail, removeCheck, REGISTER);
    }

    @Test
    void replacesAReportWhenItIsFull() {
        for (int i = 0; i < ConsulWriteQueue.MAX_WRITES; i++) {
            add(write("check/pass/" + i, ""));
        }

        assertThat(queue.add(write("check/fail/0", ""), "Bearer another", true)).isFalse();
        assertThat(queue.add(write("check/fail/0", ""), TOKEN, true)).isTrue();
    }

    @Test
    void readsTheFirstFormatAndKeepsWhereTheCallerWas() throws InterruptedException {
        store.put(new TokenIdentity("consul").slot("writes-1"), """
                [{"write":{"kind":"report","service":"","check":"c","target":"/v1/agent/check/pass/c","body":""},
                  "caller":"%s","fromLoopback":true,"queuedAtMillis":2}]""".formatted(TokenIdentity.idOf(TOKEN))
                .getBytes(StandardCharsets.UTF_8), 0);
        queue = new ConsulWriteQueue(store, () -> now);
        queue.noteCaller("Bearer another");
        assertThat(queue.isEmpty()).isTrue();

        queue.noteCaller(TOKEN);

        assertThat(queue.isEmpty()).isFalse();
        assertThat(queue.awaitFirst().saved())
                .isEqualTo(new ConsulWriteQueue.Saved(write("check/pass/c", ""), TokenIdentity.idOf(TOKEN), true, 2));
    }

    @Test
    void repeatsALostServiceFromTheJournalsFirstFormatOnceNoChangeIsInFlight() throws InterruptedException {
        store.put(new TokenIdentity("consul").slot("journal-1"),
                """
                [{"key":["a","a-1"],"writes":[{"caller":"%s","fromLoopback":false,"queuedAtMillis":2,"write":
                  {"kind":"registration","service":"a","check":"","target":"/v1/agent/service/register?","body":"{}"}}]}]"""
                        .formatted(TokenIdentity.idOf(TOKEN)).getBytes(StandardCharsets.UTF_8),
                0);
        ConsulJournal journal = new ConsulJournal(store);
        journal.noteCaller(TOKEN);
        try (ConsulServices none = new ConsulServices((_, _) -> Optional.empty(), store, () -> "", _ -> null, () -> 0,
                Thread.ofVirtual().factory())) {
            journal.addInFlight(1);
            journal.reconcile(none, queue);
            assertThat(queue.isEmpty()).isTrue();

            journal.addInFlight(-1);
            journal.reconcile(none, queue);
        }

        assertThat(drain()).extracting(ConsulWrite::target)
                .containsExactly("/v1/agent/service/register?replace-existing-checks");
    }

    @Test
    void repeatsADeregistrationFromTheFirstFormatOnce() throws InterruptedException {
        store.put(new TokenIdentity("consul").slot("restores-1"),
                """
                [{"atMillis":5,"due":[["a","a-1"]],"removals":[{"key":["a","a-1"],"writes":[
                  {"caller":"%s","fromLoopback":false,"queuedAtMillis":2,"write":
                  {"kind":"deregistration","service":"a","check":"","target":"/v1/agent/service/deregister/a","body":""}}]}]}]"""
                        .formatted(TokenIdentity.idOf(TOKEN)).getBytes(StandardCharsets.UTF_8),
                0);
        ConsulJournal journal = new ConsulJournal(store);
        assertThat(journal.removalsToVerify()).isEmpty();
        journal.noteCaller(TOKEN);

        journal.noteVerified(journal.removalsToVerify().getFirst(), Optional.of(true), queue);
        assertThat(drain()).containsExactly(write("service/deregister/a", ""));
        journal.noteVerified(journal.removalsToVerify().getFirst(), Optional.of(true), queue);
        assertThat(drain()).isEmpty();
    }

    @Test
    void repeatsServicesTogetherUnlessANewerNodeMaintenanceWaits() {
        ConsulWrite ended = write("maintenance?enable=false", "");

        assertThat(repeat(REGISTER, ended)).isTrue();
        assertThat(repeat(write("service/register", "{'Name':'b'}"), ended)).isTrue();

        add(write("maintenance?enable=true", ""));
        assertThat(repeat(write("service/register", "{'Name':'c'}"), ended)).isFalse();
    }

    private boolean repeat(ConsulWrite... writes) {
        var saved = Stream.of(writes).map(write -> queue.entry(write, TOKEN, true).saved()).toList();
        return queue.repeat(saved, saved.stream().collect(Collectors.toMap(one -> one, _ -> TOKEN)));
    }

    @Test
    void givesASavedWriteToNoPasswordAndReportsItsLossForADay() {
        queue.add(REGISTER, "Basic YTpi", true);
        queue.flush();
        queue = new ConsulWriteQueue(store, () -> now);

        queue.noteCaller("Basic Yzpk");
        now = now.plus(ConsulWriteQueue.RETENTION).plusMillis(1);
        queue.flush();

        assertThat(queue.troubles()).singleElement().asString().contains("registration of the service a was dropped");
        now = now.plus(ConsulWriteQueue.RETENTION).plusMillis(1);
        queue.flush();
        assertThat(queue.troubles()).isEmpty();
    }
}
