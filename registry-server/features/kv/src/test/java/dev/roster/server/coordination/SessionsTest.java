package dev.roster.server.coordination;

import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AccessScope;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import static dev.roster.server.coordination.CoordinationFixture.APPLICATION;
import static dev.roster.server.coordination.CoordinationFixture.READER;
import static dev.roster.server.coordination.CoordinationFixture.SPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
class SessionsTest {

    @Test
    void tellsForHowLongSessionsWereSilent() {
        try (CoordinationFixture coordination = new CoordinationFixture()) {
            Sessions sessions = coordination.sessions;
            List<SessionId> ids = List.of(coordination.open(), coordination.open(), coordination.open());
            coordination.local.pass(Duration.ofSeconds(4));
            sessions.keepAlive(APPLICATION, SPACE, ids.get(1));
            sessions.end(APPLICATION, SPACE, ids.get(2));
            coordination.local.pass(Duration.ofSeconds(3));

            assertThat(sessions.silences(READER, SPACE, ids).values()).containsExactly(Duration.ofSeconds(7),
                    Duration.ofSeconds(3));
            assertThat(sessions.silences(Callers.reading(AccessScope.Kind.KEYS, "cart*"), SPACE, ids)).isEmpty();
            assertThatThrownBy(() -> sessions.silences(READER, SPACE, Collections.nCopies(101, ids.getFirst())))
                    .hasMessageContaining("at most 100");
        }
    }
}
