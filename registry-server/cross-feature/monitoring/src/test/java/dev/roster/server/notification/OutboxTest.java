package dev.roster.server.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.notification.Receiver.Format;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class OutboxTest {
    private static final Attempt AWAY = new Attempt("it answered 503", true, Duration.ZERO);

    private final MovableClock clock = new MovableClock();
    private final NotificationMetrics metrics = NotificationMetrics.of(new SimpleMeterRegistry());
    private final Messages messages = new Messages("c", null);
    private final List<Message> sent = new ArrayList<>();
    private CompletableFuture<Attempt> answer = CompletableFuture.completedFuture(Attempt.TAKEN);
    private Outbox outbox = outbox(Format.JSON, EnumSet.allOf(EventType.class), Set.of());
    private int revision;

    @Test
    void aMassFailureTakesFewMessagesAndLosesNothing() {
        for (int second = 0; second < 60; second++) {
            add(second < 10 ? 1 : 40);
            pass(1);
        }
        pass(30);

        assertThat(sent).hasSizeLessThanOrEqualTo(Outbox.BURST + 7);
        assertThat(sent.stream().map(OutboxTest::json).flatMap(
                one -> one.path("type").asString().equals("digest")
                        ? one.at("/data/events").valueStream()
                        : Stream.of(one))
                .map(event -> event.at("/data/revision").asInt()))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 2010).boxed().toList());
        assertThat(metrics.sent().count()).isEqualTo(2010);
    }

    @Test
    void aChatGetsTheFirstLinesOfADigest() {
        outbox = outbox(Format.SLACK, EnumSet.allOf(EventType.class), Set.of());
        add(300);
        pass(1);

        assertThat(json(sent.getFirst()).path("text").asString().lines()).hasSize(12)
                .startsWith("300 events (services without a healthy instance: 300).").endsWith("… and 290 more");
    }

    @Test
    void repeatsTheSameMessageMoreAndMoreSeldomAndGivesUpAfterAnHour() {
        answer = CompletableFuture.completedFuture(AWAY);
        add(1);
        pass(60);
        assertThat(sent).hasSizeBetween(5, 7);
        assertThat(outbox.state().failure()).isEqualTo("it answered 503");

        pass(3600);

        assertThat(sent).hasSizeLessThan(35).containsOnly(sent.getFirst());
        assertThat(metrics.failed().count()).isEqualTo(sent.size());
        assertThat(metrics.dropped().count()).isEqualTo(1);
        assertThat(outbox.state().waiting()).isZero();
    }

    @Test
    void waitsAsLongAsTheReceiverAsks() {
        answer = CompletableFuture.completedFuture(new Attempt("it answered 429", true, Duration.ofSeconds(600)));
        add(2);
        pass(600);
        assertThat(sent).hasSize(1);

        answer = CompletableFuture.completedFuture(Attempt.TAKEN);
        pass(5);

        assertThat(outbox.state()).extracting(ReceiverState::sent, ReceiverState::failure).containsExactly(2L, null);
    }

    @Test
    void aMessageThatIsRefusedForGoodDoesNotKeepTheNext() {
        answer = CompletableFuture.completedFuture(new Attempt("it answered 400", false, Duration.ZERO));
        add(2);
        pass(1);
        answer = CompletableFuture.completedFuture(Attempt.TAKEN);
        pass(1);

        assertThat(outbox.state()).extracting(ReceiverState::sent, ReceiverState::dropped).containsExactly(1L, 1L);
    }

    @Test
    void holdsABoundedNumberWhileOneRequestHangs() {
        answer = new CompletableFuture<>();
        add(1);
        pass(1);
        add(Outbox.MAX_WAITING + 9);
        pass(10);
        assertThat(sent).hasSize(1);

        answer.complete(Attempt.TAKEN);

        assertThat(outbox.state()).extracting(ReceiverState::waiting, ReceiverState::sent, ReceiverState::dropped)
                .containsExactly(Outbox.MAX_WAITING - 1, 1L, 10L);
    }

    @Test
    void takesOnlyWhatTheReceiverWants() {
        for (Outbox other : List.of(outbox(Format.JSON, Set.of(EventType.REVIEW_REQUESTED), Set.of()),
                outbox(Format.JSON, EnumSet.allOf(EventType.class), Set.of(new NamespaceName("shop"))))) {
            outbox = other;
            add(1);
            assertThat(outbox.state().waiting()).isZero();
        }
    }

    @Test
    void letsGoOfWhatTheLeaderNeverComesToKnow() {
        add(2);
        List<String> ids = outbox.waiting().stream().map(Outbox.Waiting::id).toList();
        outbox.learn(ids.getFirst(), Outbox.Fate.UNKNOWN);
        assertThat(outbox.waiting()).map(Outbox.Waiting::id).isEqualTo(ids);

        clock.advance(Outbox.LEADER_LAG.plusSeconds(1));
        outbox.learn(ids.getFirst(), Outbox.Fate.UNKNOWN);
        outbox.learn(ids.getLast(), Outbox.Fate.WAITING);

        assertThat(outbox.waiting()).map(Outbox.Waiting::id).containsExactly(ids.getLast());
        assertThat(metrics.dropped().count()).isZero();
    }

    private Outbox outbox(Format format, Set<EventType> events, Set<NamespaceName> namespaces) {
        Receiver receiver = new Receiver("ops", format, events, namespaces, () -> URI.create("http://127.0.0.1"),
                List::of, Optional::empty);
        return new Outbox(receiver, (_, message) -> {
            sent.add(message);
            return answer;
        }, clock, new Random(1), metrics);
    }

    private void add(int events) {
        for (int i = 0; i < events; i++) {
            revision++;
            Event event = new Event(EventType.SERVICE_UNHEALTHY, NamespaceName.DEFAULT, "s" + revision, revision,
                    clock.instant(), "down", "services", Map.of());
            outbox.add(messages.id(event), event);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            outbox.round(true, messages);
            clock.advance(Duration.ofSeconds(1));
        }
    }

    private static JsonNode json(Message message) {
        return JsonMapper.shared().readTree(message.body());
    }
}
