package dev.roster.server.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.security.audit.AuditTrail.AuditQuery;
import dev.roster.server.security.audit.AuditTrail.AuditVerdict;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is dropped when the log is full or old, and what of admins is carried on. */
class AuditRetentionTest extends AuditFixture {

    @Test
    void aFullStoreDropsOldEntriesButKeepsThoseOfAdmins() {
        admin("user.put", "ann");
        chain(600);
        tooLarge = () -> entries().size() > 450;

        sealer.round();

        assertThat(entries()).hasSizeBetween(351, 450).anyMatch(link -> link.entry().action().equals("user.put"));
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void dropsTheOldestAndStaysVerifiable() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        for (int i = 1; i <= 150; i++) {
            put(i);
        }
        strict.round();

        AuditVerdict verdict = verify();
        assertThat(verdict.flaw()).isNull();
        assertThat(verdict.first()).isEqualTo(61);
        assertThat(verdict.last()).isEqualTo(151);
        AuditEntry note = entries().getLast().entry();
        assertThat(note.action()).isEqualTo("audit.drop");
        assertThat(note.target()).containsEntry("last", "60");
        assertThat(entries().getFirst().previous()).isEqualTo(note.target().get("lastHash"));
    }

    @Test
    void dropsALargeBacklogInSeveralCommands() {
        AuditSealer roomy = sealer(new AuditPolicy(50_000, Duration.ofDays(30)));
        IntStream.rangeClosed(1, AuditCleaner.DROPPED_AT_ONCE + 5).forEach(this::put);
        roomy.round();
        local.clock.advance(Duration.ofDays(31));
        put(0);

        roomy.round();

        assertThat(entries()).map(AuditLink::entry).filteredOn(entry -> entry.action().equals("audit.drop"))
                .map(entry -> entry.target().get("last")).containsExactly("10000", "10005");
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void dropsWhatIsTooOld() {
        chain(10);
        local.clock.advance(Duration.ofDays(31));
        put(11);

        sealer.round();

        assertThat(entries()).extracting(AuditLink::number).containsExactly(11L, 12L);
        assertThat(verify().flaw()).isNull();
        sealer.round();
        assertThat(entries()).hasSize(2);
    }

    @Test
    void carriesOnWhatAdminsDidWhenOthersFloodTheLog() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        admin("user.put", "boss");
        admin("config.publish", "orders");
        strict.round();
        AuditLink before = link(1);
        for (int i = 1; i <= 1300; i++) {
            put(i);
            if (i % 70 == 0) {
                strict.round();
            }
        }
        strict.round();

        AuditQuery users = new AuditQuery("the-admin", "user.put", null, "boss", null, null);
        assertThat(trail.list(ADMIN, users, 10, null, null).entries()).singleElement().satisfies(after -> {
            assertThat(after.entry()).as("as it was").isEqualTo(before.entry());
            assertThat(after.revision()).isEqualTo(before.revision());
            assertThat(after.number()).isGreaterThan(1000);
        });
        assertThat(find(new AuditQuery("the-admin", "config.", null, null, null, null))).hasSize(1);
        assertThat(entries()).hasSizeLessThanOrEqualTo(101);
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void carriesOnWhatPeopleDidWhenApplicationsFloodTheLog() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        put(1);
        for (int i = 1; i <= 1300; i++) {
            AuditContext.Act act = AuditContext.begin(Callers.of(Role.APPLICATION), "lock.take",
                    Map.of("name", "n" + i), "r1");
            Outcome.await(store.commit(Txn.of(new PutKey(THING, Value.EMPTY))));
            log.record(act, AuditLog.DONE);
            AuditContext.end();
            if (i % 70 == 0) {
                strict.round();
            }
        }

        assertThat(find(new AuditQuery("the-editor", null, null, null, null, null))).singleElement()
                .matches(number -> number > 1000);
        assertThat(verify().flaw()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"instance.register", "instance.deregister", "key.put"})
    void dropsMassActionsThatAProgramDoesWithTheTokenOfAnAdmin(String action) {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        put(1);
        for (int i = 1; i <= 150; i++) {
            admin(action, "n" + i);
        }
        strict.round();

        assertThat(find(new AuditQuery("the-editor", null, null, null, null, null))).hasSize(1);
        assertThat(entries()).hasSizeLessThanOrEqualTo(101);
    }

    /** Servers of d517db3 search for what is too old by halves: it must all stand in front. */
    @Test
    void storesWhatIsCarriedOnWithTimesThatRunInOrder() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        admin("user.put", "boss");
        for (int i = 1; i <= 500; i++) {
            put(i);
            local.clock.advance(Duration.ofMinutes(1));
            strict.round();
        }

        List<AuditEntry> stored = entries().stream().map(link -> AuditEntry.read(link.canonical().toBytes())).toList();
        assertThat(stored).extracting(AuditEntry::at).isSorted();
        assertThat(stored).filteredOn(entry -> entry.action().equals("user.put")).singleElement()
                .satisfies(entry -> assertThat(entry.target()).containsEntry("name", "boss").containsKey("(at)"));
        assertThat(find(new AuditQuery(null, "user.put", null, null, null, entries().getFirst().entry().at())))
                .as("found by the time when it was done").hasSize(1);
    }

    @Test
    void carriesOnAllThatAdminsDidWhereverItIs() {
        AuditSealer strict = sealer(new AuditPolicy(600, Duration.ofDays(30)));
        for (int i = 1; i <= 250; i++) {
            admin("user.put", "u" + i);
        }
        for (int i = 1; i <= 2000; i++) {
            put(i);
            if (i % 100 == 0) {
                strict.round();
            }
        }

        assertThat(trail.list(ADMIN, new AuditQuery(null, "user.put", null, null, null, null), 1000, null, null)
                .entries()).extracting(link -> link.entry().target().get("name")).doesNotHaveDuplicates().hasSize(250);
        assertThat(entries()).hasSizeLessThanOrEqualTo(601);
        assertThat(verify().flaw()).isNull();
    }

    /** The log is long enough for stretches of it to be counted once, and remembered. */
    @Test
    void carriesOnWhatAdminsDidUntilItIsHalfOfTheLog() {
        AuditSealer strict = sealer(new AuditPolicy(1800, Duration.ofDays(30)));
        AuditQuery first = new AuditQuery(null, "user.put", null, "first", null, null);
        admin("user.put", "first");
        for (int i = 1; i <= 6000; i++) {
            if (i % 5 == 0) {
                admin("config.publish", "n" + i);
            } else {
                put(i);
            }
            if (i % 100 == 0) {
                strict.round();
            }
            if (i == 4400) {
                assertThat(find(first)).as("beside 880 others of admins").hasSize(1);
            }
        }

        assertThat(entries().stream().filter(link -> link.entry().role().equals("admin"))).hasSizeLessThan(1000);
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void dropsTheOldestWhereAdminsDidItAll() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        for (int i = 1; i <= 500; i++) {
            admin("config.publish", "n" + i);
        }
        strict.round();

        assertThat(entries()).hasSizeLessThanOrEqualTo(101);
        assertThat(entries().stream().filter(link -> link.entry().action().equals("config.publish")))
                .extracting(link -> link.entry().target().get("name")).startsWith("n411").endsWith("n500").hasSize(90);
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void dropsWhatWasCarriedOnWhenItIsTooOld() {
        AuditSealer strict = sealer(new AuditPolicy(100, Duration.ofDays(30)));
        admin("user.put", "boss");
        strict.round();
        local.clock.advance(Duration.ofDays(20));
        for (int i = 1; i <= 150; i++) {
            put(i);
        }
        strict.round();
        assertThat(find(new AuditQuery(null, "user.put", null, null, null, null))).hasSize(1);
        int others = find(new AuditQuery(null, "thing.put", null, null, null, null)).size();

        local.clock.advance(Duration.ofDays(11));
        strict.round();

        assertThat(find(new AuditQuery(null, "user.put", null, null, null, null))).isEmpty();
        assertThat(find(new AuditQuery(null, "thing.put", null, null, null, null))).as("they are young")
                .hasSize(others);
        assertThat(verify().flaw()).isNull();
    }

    @Test
    void leavesRoomForAdminsAmongThoseThatAreRefused() {
        for (int i = 0; i < 2000; i++) {
            log.record(Callers.of(Role.APPLICATION), "config.publish", Map.of(), "forbidden");
        }
        log.record(ADMIN, "member.remove", Map.of("member", "m3"), AuditLog.DONE);
        for (int i = 0; i < 10; i++) {
            queue.flush(local.store);
        }
        sealer.round();

        assertThat(find(new AuditQuery(null, "member.remove", null, null, null, null))).hasSize(1);
    }
}
