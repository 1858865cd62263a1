package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.KeyValuePair;
import dev.roster.server.ServerTest;
import dev.roster.server.admission.CatchUp;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.security.Credentials;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import io.grpc.Status;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Calls behind the real gate, on a transport whose thread is that of the test. */
@Timeout(60)
class RunningCallTest extends ServerTest {
    private static final EmptyRequest MESSAGE = EmptyRequest.getDefaultInstance();
    private static final Call.Signature<EmptyRequest> CALL = Call.named("test.Test/Test", MESSAGE);
    private static final Operation READ = Operation.read("test");
    private static final Message LARGE = KeyValuePair.newBuilder().setValue(ByteString.copyFrom(new byte[100_000]))
            .build();

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final List<Message> sent = new ArrayList<>();
    private final List<Limit> rejections = new ArrayList<>();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ResponseMemory memory = new ResponseMemory(250_000, meters);
    private final AtomicLong nanos = new AtomicLong();
    private Runnable second = () -> {};
    private @Nullable String leader = "m";
    private @Nullable String token;
    private @Nullable Status status;
    private boolean ready = true;
    private boolean caughtUp = true;
    private boolean conversationClosed;
    private int requested;
    private long held;
    private long written;

    @Autowired
    private CallPipelines gates;

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService loop = new ScheduledThreadPoolExecutor(0) {
        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            second = task;
            return super.schedule(() -> {}, 1, TimeUnit.DAYS);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            tasks.add(task);
            return super.schedule(() -> {}, 1, TimeUnit.DAYS);
        }
    };

    @BeforeEach
    void signIn() {
        token = adminToken();
    }

    @Test
    void refusesAtOnceWithoutALeader() throws InterruptedException {
        leader = null;

        start(echo());

        assertThat(end()).isEqualTo("UNAVAILABLE etcdserver: no leader");
    }

    @Test
    void letsTheClientTryAgainBeforeTheMemberHasCaughtUp() throws InterruptedException {
        leader = null;
        caughtUp = false;

        start(echo());

        assertThat(end()).isEqualTo("UNAVAILABLE roster: this member is not ready; try again");
    }

    @Test
    void keepsAStreamOverAnElectionButNotWhileThereIsNoLeader() throws InterruptedException {
        open(echo());
        leader = null;
        pass(3);
        leader = "other";
        pass(1);
        leader = null;
        pass(3);
        assertThat(status).isNull();

        pass(1);

        assertThat(end()).isEqualTo("UNAVAILABLE etcdserver: no leader");
        assertThat(conversationClosed).isTrue();
        assertThat(held).isZero();
    }

    @Test
    void readsNoRequestsWhileTheClientReadsNoResponses() throws InterruptedException {
        RunningCall<EmptyRequest> running = open(echo());
        ready = false;

        running.run(() -> running.onRequest(MESSAGE));
        assertThat(requested).isOne();

        ready = true;
        running.run(running::onReady);
        assertThat(requested).isEqualTo(2);
        running.cancel();
    }

    @Test
    void endsAStreamSoThatItsClientComesBackWhenItsTokenIsRevoked() throws InterruptedException {
        JsonNode issued = read(send(json(asAdmin("/api/v1/tokens"), "POST", "{\"description\": \"a stream\"}")),
                JsonNode.class);
        token = issued.required("secret").asString();
        open(echo());

        send(asAdmin("/api/v1/tokens/" + issued.findValue("id").asString()).DELETE());

        assertThat(end()).startsWith("UNAVAILABLE roster: the token");
    }

    @Test
    void tellsAStrangerInAResponseFirstWhereTheCallSaysSo() throws InterruptedException {
        token = null;
        RunningCall<EmptyRequest> running = open(echo().refusingWith(_ -> HeaderResponse.getDefaultInstance()));

        running.run(() -> running.onRequest(MESSAGE));
        assertThat(sent).containsExactly(HeaderResponse.getDefaultInstance());
        assertThat(status).isNull();

        pass(5);
        assertThat(end()).isEqualTo("INVALID_ARGUMENT etcdserver: user name is empty");
    }

    @ParameterizedTest
    @CsvSource({"false, UNAVAILABLE", "true, UNKNOWN"})
    void invitesNoClientToRepeatAWriteThatMayHaveHappened(boolean writes, String code) throws InterruptedException {
        ask(CALL.unary(writes ? Operation.unaudited("test") : READ,
                (_, _) -> CompletableFuture.failedFuture(new OutcomeUnknownException("no answer"))));

        assertThat(end()).isEqualTo(code + " etcdserver: request timed out");
    }

    @Test
    void refusesLargeResponsesThatPileUpBeforeTheirConnection() throws InterruptedException {
        ready = false;
        List<CompletableFuture<Message>> answers = new ArrayList<>();
        Call<EmptyRequest> call = CALL.unary(READ, (_, _) -> {
            answers.add(new CompletableFuture<>());
            return answers.getLast();
        });
        RunningCall<EmptyRequest> first = ask(call);
        runUntil(() -> answers.size() == 1);
        ask(call);
        ask(call);
        runUntil(() -> answers.size() == 3);

        answers.forEach(answer -> answer.complete(LARGE));
        first.cancel();
        runUntil(tasks::isEmpty);

        assertThat(sent).hasSize(1);
        assertThat(end()).isEqualTo("RESOURCE_EXHAUSTED etcdserver: too many requests");
        assertThat(rejections).containsExactly(Limit.MEMORY);
        assertThat(memory.new Reservation(new Client()).keep(250_000 - LARGE.getSerializedSize()))
                .as("only the unread response is held").isTrue();
    }

    @Test
    void letsLargeReadsWaitForMemoryUntilTheirClientGoes() throws InterruptedException {
        ready = false;
        RunningCall<EmptyRequest> first = askLargeRead();
        runUntil(() -> sent.size() == 1);
        RunningCall<EmptyRequest> gone = askLargeRead();
        askLargeRead();
        runUntil(() -> waiting() == 2 && tasks.isEmpty());
        assertThat(written).isZero();

        gone.cancel();
        ready = true;
        first.run(first::onReady);
        runUntil(tasks::isEmpty);

        assertThat(written).isEqualTo(2L * LARGE.getSerializedSize());
        assertThat(status).isEqualTo(Status.OK);
        assertThat(waiting()).isZero();
    }

    @Test
    void endsAnUnreadResponseOnlyWhenAnotherNeedsItsMemory() throws InterruptedException {
        ready = false;
        askLargeRead();
        runUntil(() -> sent.size() == 1);
        pass(1);
        assertThat(status).isNull();
        askLargeRead();
        runUntil(() -> waiting() == 1);

        pass(1);

        assertThat(end()).startsWith("RESOURCE_EXHAUSTED roster: the client has read less");
        assertThat(rejections).containsExactly(Limit.MEMORY);
        runUntil(() -> sent.size() == 2);
    }

    @Test
    void stopsTheSourceOfADownloadWhoseClientHasGone() throws InterruptedException {
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        ready = false;
        RunningCall<EmptyRequest> running = ask(CALL.download(READ, (_, _, client) -> {
            try {
                Stream.generate(() -> MESSAGE).forEach(client);
            } finally {
                stopped.complete(true);
            }
        }));
        runUntil(() -> !sent.isEmpty());

        running.cancel();

        assertThat(stopped).succeedsWithin(PATIENCE);
        assertThat(sent).hasSize(1);
    }

    private RunningCall<EmptyRequest> askLargeRead() throws InterruptedException {
        return ask(CALL.budgeted(_ -> READ, (_, _, budget) -> CompletableFuture.supplyAsync(() -> {
            budget.reserve(1, LARGE.getSerializedSize());
            return LARGE;
        }, loop)));
    }

    private int waiting() {
        return (int) meters.get("roster.protocol.responses.waiting").gauge().value();
    }

    private Call.Streaming<EmptyRequest> echo() {
        return CALL.stream(READ, (_, responses) -> {
            responses.hold(100);
            return new StreamHandler<>() {
                @Override
                public void onRequest(EmptyRequest request) {
                    responses.send(request);
                }

                @Override
                public void onClose() {
                    conversationClosed = true;
                }
            };
        });
    }

    private RunningCall<EmptyRequest> start(Call<EmptyRequest> call) {
        CallPipeline gate = gates.of(Protocol.ETCD);
        Headers headers = new Headers(() -> new ClusterState("c", "m", leader, 1, 1, List.of(), 1, true), () -> 1,
                nanos::get);
        RunningCall<EmptyRequest> running = RunningCall.of(
                new RunningCall.Context(gate, headers, new Statuses(gate), memory,
                        new CatchUp(() -> caughtUp, () -> false)),
                call, new Client());
        running.start();
        return running;
    }

    private RunningCall<EmptyRequest> open(Call<EmptyRequest> call) throws InterruptedException {
        RunningCall<EmptyRequest> running = start(call);
        runUntil(() -> requested > 0);
        return running;
    }

    private RunningCall<EmptyRequest> ask(Call<EmptyRequest> call) throws InterruptedException {
        RunningCall<EmptyRequest> running = open(call);
        running.run(() -> running.onRequest(MESSAGE));
        running.run(running::onLastRequest);
        return running;
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            second.run();
        }
    }

    private void runUntil(Supplier<Boolean> reached) throws InterruptedException {
        while (!reached.get()) {
            tasks.take().run();
        }
    }

    private String end() throws InterruptedException {
        runUntil(() -> status != null);
        Status told = Objects.requireNonNull(status);
        return told.getCode() + " " + told.getDescription();
    }

    private final class Client implements Transport, Peer {
        @Override
        public Peer peer() {
            return this;
        }

        @Override
        public @Nullable Credentials credentials() {
            return token == null ? null : new Credentials.Bearer(token);
        }

        @Override
        public boolean requiresLeader() {
            return true;
        }

        @Override
        public void request() {
            requested++;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void markUrgent() {}

        @Override
        public void send(Message response) {
            sent.add(response);
        }

        @Override
        public ChunkEncoder beginChunks(Message response) {
            sent.add(response);
            return new ChunkEncoder.Binary(response);
        }

        @Override
        public void write(ByteBuffer chunk) {
            written += chunk.remaining();
        }

        @Override
        public void close(Status last) {
            status = last;
        }

        @Override
        public String address() {
            return "127.0.0.1";
        }

        @Override
        public Optional<X509Certificate> certificate() {
            return Optional.empty();
        }

        @Override
        public boolean mayBeWebPage() {
            return false;
        }

        @Override
        public long requestBytes() {
            return 0;
        }

        @Override
        public ScheduledExecutorService executor() {
            return loop;
        }

        @Override
        public void hold(long bytes) {
            held += bytes;
        }

        @Override
        public void noteRejection(Limit limit, String detail) {
            rejections.add(limit);
        }

        @Override
        public void release(long bytes) {
            held -= bytes;
        }
    }
}
