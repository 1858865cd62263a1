package dev.roster.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PushesTest {
    private final List<String> sent = new ArrayList<>();
    private boolean ready = true;
    private final Pushes pushes = new Pushes(() -> ready, push -> sent.add(push.type()));

    @Test
    void onlyTheLatestOfASubjectFollowsTheAcknowledgement() {
        add("orders", "first");
        add("orders", "second");
        add("orders", "third");
        add("billing", "other");
        assertThat(sent).containsExactly("first", "other");

        pushes.acknowledge("1");

        assertThat(sent).containsExactly("first", "other", "third");
    }

    @Test
    void aPushIsRepeatedAndAtLastGivenUp() {
        add("orders", "first");

        for (int second = 1; second < Pushes.GIVE_UP_SECONDS; second++) {
            assertThat(pushes.tick()).isTrue();
        }

        assertThat(pushes.tick()).isFalse();
        assertThat(sent).hasSize(1 + Pushes.GIVE_UP_SECONDS / Pushes.RESEND_SECONDS);
    }

    @Test
    void aClientThatDoesNotKeepUpIsSentNoMore() {
        ready = false;
        IntStream.range(0, 100).forEach(i -> add("service" + i, "push" + i));
        pushes.withdraw("service0");
        assertThat(sent).isEmpty();

        ready = true;
        pushes.flush();

        assertThat(sent).hasSize(Pushes.MAX_UNACKNOWLEDGED).startsWith("push1");
    }

    private void add(String subject, String type) {
        pushes.add(subject, () -> new Push(type, Json.object()));
    }
}
