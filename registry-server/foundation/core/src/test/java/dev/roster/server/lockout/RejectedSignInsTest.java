package dev.roster.server.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.KeyRange;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class RejectedSignInsTest {
    private static final String ROLE = "role";

    @AutoClose
    private final LocalStore local = new LocalStore();
    private final RejectedSignIns first = member();
    private final RejectedSignIns second = member();

    private RejectedSignIns member() {
        return new RejectedSignIns(local.store, local.clock);
    }

    /** The model is Vault's default: five failures lock the role, unless 15 minutes lie between two of them. */
    @RepeatedTest(10)
    void membersThatRestartAndTryAnyCredentialsNeverLockTheAccount() {
        long seed = Long.getLong("roster.seed", System.nanoTime());
        Random random = new Random(seed);
        RejectedSignIns[] members = Stream.generate(this::member).limit(5).toArray(RejectedSignIns[]::new);
        int credentials = 1 + random.nextInt(6);
        Instant last = Instant.EPOCH;
        int failures = 0;

        for (int step = 0; step < 5000; step++) {
            local.clock.advance(Duration.ofSeconds(1 + random.nextInt(5)));
            int member = random.nextInt(members.length);
            String credential = "expired " + random.nextInt(credentials);
            if (random.nextInt(20) == 0) {
                members[member] = member();
            }
            if (members[member].findPause(ROLE, credential).isEmpty()) {
                failures = local.clock.instant().isAfter(last.plus(Duration.ofMinutes(15))) ? 1 : failures + 1;
                last = local.clock.instant();
                members[member].noteRejection(ROLE, credential, "rejected");
            }
            assertThat(failures).as("seed %d, step %d", seed, step).isLessThan(5);
        }
    }

    @Test
    void aNewCredentialAndAnotherAccountNeedNotWait() {
        rejectTwice();

        assertThat(second.findPause(ROLE, "expired")).get().asString().startsWith("rejected. To avoid a lockout");
        assertThat(second.findPause(ROLE, "new")).isEmpty();
        assertThat(second.findPause("other", "expired")).isEmpty();
    }

    @Test
    void aRestartedMemberTriesAgainAndItsSuccessEndsTheWaitOfAll() {
        rejectTwice();
        RejectedSignIns restarted = member();

        assertThat(restarted.findPause(ROLE, "expired")).isEmpty();
        restarted.noteSuccess(ROLE);

        assertThat(first.findPause(ROLE, "expired")).isEmpty();
    }

    /** A sample of the stored format, which every later release must read. */
    @Test
    void storedFormat() {
        new RejectedSignIns(local.store, () -> Instant.EPOCH).noteRejection(ROLE, "expired", "why");

        assertThat(local.store.view().read(KeyRange.prefix("rejected-sign-ins/"), 2).keys())
                .map(one -> Base64.getEncoder().encodeToString(one.value().toBytes()))
                .containsExactly("AQAAAQRmYTY0A3doeQ==");
    }

    private void rejectTwice() {
        for (int i = 0; i < 2; i++) {
            assertThat(first.findPause(ROLE, "expired")).isEmpty();
            first.noteRejection(ROLE, "expired", "rejected");
            local.clock.advance(Duration.ofMinutes(1));
        }
    }
}
