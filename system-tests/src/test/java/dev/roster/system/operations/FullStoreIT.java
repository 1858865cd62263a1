package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A member with the heap that the image and the chart give it, and no settings, is written to as fast as it goes: it has to refuse
 * before it runs out of memory. Documents are longer than half a region of the collector, which costs most.
 */
@Tag("long")
class FullStoreIT {
    private static final int WRITERS = 16;
    private static final int DOCUMENT_BYTES = 530_000;

    /** More than the whole heap. */
    private static final int MOST_DOCUMENTS = 1500;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RosterProcess server = RosterProcess.builder().untunedJvm()
            .jvmOptions("-Xmx614m", "-XX:+ExitOnOutOfMemoryError").build();
    private final AtomicInteger next = new AtomicInteger();
    private final Map<Integer, Integer> answers = new ConcurrentSkipListMap<>();
    private String token;

    @BeforeEach
    void start() {
        server.start().awaitReady();
        token = server.issueToken(Role.ADMIN);
    }

    @AfterEach
    void stop() {
        http.close();
        server.close();
    }

    @Test
    void refusesNewDataBeforeItRunsOutOfMemoryAndLivesThroughARestart() throws Exception {
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = IntStream.range(0, WRITERS).<Future<?>>mapToObj(_ -> writers.submit(this::write))
                    .toList();
            for (Future<?> writer : all) {
                writer.get();
            }
        }
        System.out.println(next + " documents, answers " + answers.values().stream().distinct().toList());
        assertThat(answers).as(server.logTail()).containsValue(503);
        assertThat(answers.values()).containsOnly(201, 503);
        assertThat(publish(next.getAndIncrement()).body()).contains("state-full");
        assertThat(server.log()).containsPattern(" : The store is full: it holds \\d+ MiB, \\d+ MiB are allowed\\. "
                + "Data that keeps growing is rejected\\R");
        assertHoldsWhatItHasTaken();

        server.kill();
        server.restart();

        assertHoldsWhatItHasTaken();
        assertThat(publish(next.getAndIncrement()).body()).contains("state-full");
        assertThat(server.isRunning()).isTrue();
    }

    private void write() {
        int status = 201;
        while (status == 201 && next.get() < MOST_DOCUMENTS) {
            int number = next.getAndIncrement();
            status = publish(number).statusCode();
            answers.put(number, status);
        }
    }

    private void assertHoldsWhatItHasTaken() {
        answers.forEach((number, status) -> {
            HttpResponse<String> answer = send(request(number).GET());
            assertThat(answer.statusCode()).as("document %d", number).isEqualTo(status == 201 ? 200 : 404);
            if (status == 201) {
                assertThat(answer.body()).contains(content(number));
            }
        });
    }

    private HttpResponse<String> publish(int number) {
        return send(request(number).header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString("{\"format\":\"text\",\"content\":\"" + content(number) + "\"}")));
    }

    private static String content(int number) {
        return number + "x".repeat(DOCUMENT_BYTES);
    }

    private HttpRequest.Builder request(int number) {
        return HttpRequest.newBuilder(server.address().resolve("/api/v1/namespaces/default/configs/document-" + number))
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(server.logTail(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
