package dev.roster.server.store.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The first member believes that it leads in term 3. Questions arrive when the test says so. */
class ReadIndexTest {

    private static final long TERM = 3;
    private static final long LAST_BATCH = 42;

    private final List<MemberId> voters = new ArrayList<>();
    private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers = new HashMap<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private final Member leader = voter("a");
    private final Member second = voter("b");
    private final Member third = voter("c");

    @Test
    void aLeaderNeedsOneOfTwoOthers() {
        third.term = TERM + 1;
        CompletableFuture<Long> index = leader.index.find();

        assertThat(index).isNotDone();
        assertThat(delivered(index)).isEqualTo(LAST_BATCH);
    }

    @Test
    void aLeaderThatIsReplacedBetweenQuestionAndAnswerTellsNothing() {
        CompletableFuture<Long> index = leader.index.find();
        second.term = TERM + 1;
        third.term = TERM + 1;

        assertThat(delivered(index)).isEqualTo(ReadIndex.UNKNOWN);
    }

    @Test
    void aLeaderThatIsCutOffBetweenQuestionAndAnswerTellsNothing() {
        CompletableFuture<Long> index = leader.index.find();
        handlers.clear();

        assertThat(delivered(index)).isEqualTo(ReadIndex.UNKNOWN);
    }

    @Test
    void aFollowerOfThreeIsAMajorityWithItsLeader() {
        CompletableFuture<Long> index = second.index.find();

        underWay.removeFirst().run();

        assertThat(index).isCompletedWithValue(LAST_BATCH);
        assertThat(underWay).isEmpty();
    }

    @Test
    void aFollowerOfFiveCountsOnce() {
        List.of(third, voter("d"), voter("e")).forEach(member -> member.term = TERM + 1);

        assertThat(delivered(second.index.find())).isEqualTo(ReadIndex.UNKNOWN);
    }

    @Test
    void neitherALearnerNorAMemberThatLostItsDataCounts() {
        second.term = ReadIndex.UNKNOWN;
        third.term = TERM + 1;

        assertThat(delivered(second.index.find())).isEqualTo(ReadIndex.UNKNOWN);
        assertThat(delivered(new Member("learner").index.find())).isEqualTo(ReadIndex.UNKNOWN);
    }

    private long delivered(CompletableFuture<Long> index) {
        while (!underWay.isEmpty()) {
            underWay.removeFirst().run();
        }
        return index.resultNow();
    }

    private Member voter(String name) {
        voters.add(MemberId.from(name));
        return new Member(name);
    }

    private final class Member implements ReadIndex.State {
        final ReadIndex index;
        long term = TERM;

        Member(String name) {
            index = new ReadIndex(MemberId.from(name), this, (ClusterCommunicationService) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[]{ClusterCommunicationService.class},
                    (_, method, arguments) -> method.getName().equals("send")
                            ? send(arguments)
                            : subscribe(name, arguments)));
            index.open();
        }

        @Override
        public MemberId knownLeader() {
            return voters.getFirst();
        }

        @Override
        public long vouchedTerm() {
            return term;
        }

        @Override
        public boolean isWorthAsking(MemberId member) {
            return true;
        }

        @Override
        public ReadIndex.Leadership leadership() {
            return this == leader ? new ReadIndex.Leadership(term, LAST_BATCH, voters) : null;
        }
    }

    /** Takes subject, decoder, handler and encoder. */
    private Object subscribe(String member, Object[] arguments) {
        handlers.put(member + arguments[0], question -> {
            CompletableFuture<?> answer = apply(arguments[2], apply(arguments[1], question));
            return answer.thenApply(said -> apply(arguments[3], said));
        });
        return CompletableFuture.completedFuture(null);
    }

    /** Takes subject, message, encoder, decoder and member. */
    private Object send(Object[] arguments) {
        CompletableFuture<byte[]> arrival = new CompletableFuture<>();
        underWay.add(() -> arrival.complete(apply(arguments[2], arguments[1])));
        return arrival.thenCompose(question -> handlers.getOrDefault(((MemberId) arguments[4]).id() + arguments[0],
                _ -> CompletableFuture.failedFuture(new ConnectException())).apply(question))
                .thenApply(answer -> apply(arguments[3], answer));
    }

    @SuppressWarnings("unchecked") // a proxy gets its arguments without types
    private static <T> T apply(Object function, Object argument) {
        return ((Function<Object, T>) function).apply(argument);
    }
}
