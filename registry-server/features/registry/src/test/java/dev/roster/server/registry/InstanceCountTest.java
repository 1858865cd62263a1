package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceCountTest {
    private static final long INSTANCES = 10_000;
    private static final int LIMIT = 10_050;

    private Instant now = Instant.EPOCH;
    private final InstanceCount count = new InstanceCount(() -> now);
    private final List<Long> countedAt = new ArrayList<>();

    @Test
    void otherCallersUseTheLastCountWhileOneRecountsALargeNamespace() {
        assertHasRoom(100, () -> {});
        now = now.plusSeconds(3);
        assertHasRoom(200, () -> assertHasRoom(201, () -> {}));
        now = now.plusSeconds(3);
        assertHasRoom(202, () -> {});
        assertHasRoom(300, () -> {});

        assertThat(countedAt).containsExactly(100L, 200L, 300L);
    }

    /** Uses a view that has only a revision and a count. */
    private void assertHasRoom(long revision, Runnable whileCounting) {
        ReadView view = (ReadView) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ReadView.class},
                (_, method, _) -> switch (method.getName()) {
                    case "revision" -> new Revision(revision);
                    case "count" -> {
                        countedAt.add(revision);
                        whileCounting.run();
                        yield INSTANCES;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        assertThat(count.isFull(NamespaceName.DEFAULT, view, LIMIT)).isFalse();
    }
}
