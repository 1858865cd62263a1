package dev.roster.server.kv.etcd2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeExpiryTest extends NodesFixture {

    @BeforeEach
    void lead() {
        make(set("/d/a", "1"));
        tree.expire(1);
    }

    @Test
    void removesADirectoryByOneEventWhenItsTimeIsOver() {
        make(refresh("/d", 5));
        make(refresh("/d/a", 6));
        NodeWatch watch = watch("", true, 0);

        pass(4, tree, 1);
        assertThat(told(watch)).isEmpty();

        pass(2, tree, 1);
        assertThat(told(watch)).containsExactly("4 EXPIRE /d");
        assertThat(shown()).isEmpty();
        assertThat(tree.expired()).isEqualTo(1);
    }

    @Test
    void leavesANodeOfWhoseRenewalTheLeaderHasNotHeardYet() {
        make(refresh("/d/a", 5));
        settle();
        clock.advance(Duration.ofSeconds(5));
        make(refresh("/d/a", 5));

        tree.expire(1);
        assertThat(shown()).contains("/d/a=1");

        pass(5, tree, 1);
        assertThat(shown()).containsExactly("/d/=");
    }

    @Test
    void aNewLeaderGivesTheTimeToLiveAgainUpToAMinute() {
        make(refresh("/d/a", 10));
        make(refresh("/d", 3600));
        NodeTree next = member(store, Runnable::run);

        pass(4000, next, 2);
        tree.resetExpiry();
        pass(9, next, 2);
        assertThat(shown()).contains("/d/a=1");

        pass(1, next, 2);
        pass(49, next, 2);
        assertThat(shown()).containsExactly("/d/=");

        pass(1, next, 2);
        assertThat(shown()).isEmpty();
    }

    @Test
    void aLeaderThatIsElectedAgainIsANewOne() {
        make(refresh("/d/a", 10));

        pass(20, tree, 3);

        assertThat(shown()).contains("/d/a=1");
    }

    @Test
    void readsTheTimesAgainWhenItsWatchHasEnded() {
        make(refresh("/d/a", 10));
        make(set("/b", ""));
        Outcome.await(store.compact(new Compact(store.view().revision())));

        pass(0, tree, 1);
        pass(10, tree, 1);

        assertThat(shown()).containsExactly("/b=", "/d/=");
    }

    private void pass(int seconds, NodeTree leader, long term) {
        settle();
        clock.advance(Duration.ofSeconds(seconds));
        leader.expire(term);
    }
}
