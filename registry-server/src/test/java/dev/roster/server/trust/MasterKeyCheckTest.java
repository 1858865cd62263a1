package dev.roster.server.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.config.secret.SecretVault.Sample;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Value;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MasterKeyCheckTest {
    private static final MasterKey RIGHT = key(1);
    private static final MasterKey WRONG = key(2);
    private static final byte[] CONTEXT = {7};

    /** The members that respond. One that is missing here has failed, or is too old to know the request. */
    private final Map<String, UnaryOperator<byte[]>> responding = new HashMap<>();
    private final List<Sample> stored = new ArrayList<>(List.of(sample(RIGHT)));
    private final Member a = new Member("a");
    private final Member b = new Member("b");
    private final Member c = new Member("c");

    @Test
    void aMemberThatStartsWithoutTheKeyIsNotReadyUntilItHasIt() {
        c.keys = List.of(WRONG);
        assertThat(c.check.admits()).isFalse();
        assertThat(c.wrapping.missing()).containsExactly(RIGHT.id());

        c.keys = List.of(WRONG, RIGHT);
        assertThat(c.isReadyAfterACheck()).isTrue();
        assertThat(c.wrapping.missing()).isEmpty();
    }

    @Test
    void itStaysNotReadyWhileTheOthersAreOlderOrFail() {
        c.keys = List.of(WRONG);
        responding.remove("a");
        assertThat(c.check.admits()).isFalse();

        responding.remove("b");
        assertThat(c.isReadyAfterACheck()).isFalse();
    }

    @Test
    void aKeyThatAllHaveLostStopsNobodyAndHidesNoOtherKey() {
        stored.add(sample(key(3)));
        assertThat(a.check.admits()).isTrue();

        c.keys = List.of(WRONG);
        assertThat(c.check.admits()).isFalse();
    }

    @Test
    void aRunningMemberStepsAsideOnlyForAMajorityThatConfirmsTheKey() {
        assertThat(c.check.admits()).isTrue();
        c.keys = List.of(WRONG);
        responding.remove("a");
        assertThat(c.isReadyAfterACheck()).isTrue();

        a.wrapping.open();
        assertThat(c.isReadyAfterACheck()).isFalse();

        b.keys = List.of(WRONG);
        assertThat(c.isReadyAfterACheck()).isTrue();
    }

    @Test
    void nothingIsWrappedWithAKeyThatMostVotersLack() {
        c.keys = List.of(WRONG, RIGHT);

        assertThatThrownBy(() -> c.wrapping.wrap(new byte[32], CONTEXT))
                .isInstanceOf(MasterKeyUnavailableException.class)
                .hasMessageContaining(WRONG.id() + " is missing on a, b");

        b.keys = List.of(RIGHT, WRONG);
        assertThat(c.wrapping.wrap(new byte[32], CONTEXT).masterKey()).isEqualTo(WRONG.id());
    }

    @Test
    void theVotersAreAskedOnceBetweenTwoChecks() {
        var _ = c.wrapping.wrap(new byte[32], CONTEXT);
        a.keys = List.of(WRONG);
        b.keys = List.of(WRONG);
        assertThat(c.wrapping.wrap(new byte[32], CONTEXT).masterKey()).isEqualTo(RIGHT.id());

        c.check.run();
        assertThatThrownBy(() -> c.wrapping.wrap(new byte[32], CONTEXT))
                .isInstanceOf(MasterKeyUnavailableException.class);
    }

    @Test
    void anyErrorOfTheProviderCountsAsAMissingKey() {
        Stream.of(a, b, c).forEach(member -> member.broken = true);

        assertThat(c.check.admits()).isTrue();
        assertThat(c.wrapping.missing()).containsExactly(RIGHT.id());
    }

    private static MasterKey key(int fill) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) fill);
        return new MasterKey(bytes);
    }

    private static Sample sample(MasterKey key) {
        return new Sample(
                new LocalKeyWrapping(() -> List.of(key), () -> {}, new SecureRandom()).wrap(new byte[32], CONTEXT),
                Value.of(CONTEXT));
    }

    /** Unlike a real member, it responds at once and on the caller's thread. */
    private final class Member implements Peers {
        private final String id;
        private final SharedKeyWrapping wrapping;
        private final MasterKeyCheck check;
        private List<MasterKey> keys = List.of(RIGHT);
        private boolean broken;

        Member(String id) {
            this.id = id;
            List<ClusterMember> voters = Stream.of("a", "b", "c")
                    .map(voter -> new ClusterMember(voter, null, true, true, null, null)).toList();
            wrapping = new SharedKeyWrapping(new LocalKeyWrapping(this::keys, () -> {}, new SecureRandom()), this,
                    () -> new ClusterState(null, id, "a", 1, 7, voters, 1, true));
            wrapping.open();
            check = new MasterKeyCheck(() -> stored, wrapping);
        }

        private List<MasterKey> keys() {
            if (broken) {
                throw new IllegalStateException("the provider is broken");
            }
            return keys;
        }

        boolean isReadyAfterACheck() {
            check.run();
            return check.admits();
        }

        @Override
        public String self() {
            return id;
        }

        @Override
        public Set<String> others() {
            throw new AssertionError("only voters are asked");
        }

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {
            responding.put(id, answer);
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            UnaryOperator<byte[]> answer = responding.get(member);
            return answer == null
                    ? CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)))
                    : CompletableFuture.completedFuture(answer.apply(question));
        }
    }
}
