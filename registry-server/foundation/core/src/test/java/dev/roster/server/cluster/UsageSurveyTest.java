package dev.roster.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.UsageSurvey.Level;
import dev.roster.server.cluster.UsageSurvey.Usage;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsageSurveyTest {

    private final Map<String, UnaryOperator<byte[]>> answering = new HashMap<>();

    @Test
    void leavesOutMembersThatAreAwayOrOfAnotherVersion() {
        new UsageSurvey(new Wire("b", answering), () -> usage(7)).open();
        answering.put("newer", _ -> new byte[]{99});
        answering.put("away", _ -> {
            throw new AssertionError("a member that is away is not waited for");
        });
        List<ClusterMember> members = Stream.of("a", "away", "b", "newer", "older")
                .map(id -> new ClusterMember(id, null, true, !id.equals("away"), null, null)).toList();

        Map<String, Usage> answers = new UsageSurvey(new Wire("a", answering), () -> usage(9))
                .ask(new ClusterState(null, "a", "a", 1, 9, members, 1, true));

        assertThat(answers).containsExactly(Map.entry("a", usage(9)), Map.entry("b", usage(7)));
    }

    private static Usage usage(long revision) {
        return new Usage(revision, new Level(1, 2), new Level(3, 4), new Level(5, 6), 1L << 40, true,
                revision % 2 == 0 ? null : List.of("lost"), revision == 7 ? "Vault is sealed" : null);
    }

    private record Wire(String self, Map<String, UnaryOperator<byte[]>> answering) implements Peers {

        @Override
        public Set<String> others() {
            return answering.keySet();
        }

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {
            answering.put(self, answer);
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            UnaryOperator<byte[]> answer = answering.get(member);
            return answer == null
                    ? CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)))
                    : CompletableFuture.completedFuture(answer.apply(question));
        }
    }
}
