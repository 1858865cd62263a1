package dev.roster.server.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.security.audit.AuditTrail.AuditQuery;
import dev.roster.server.security.audit.AuditTrail.AuditVerdict;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** An audit log over a store in memory, and what people do that it keeps. */
abstract class AuditFixture {
    BooleanSupplier tooLarge = () -> false;
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final AuditQuery ALL = new AuditQuery(null, null, null, null, null, null);
    static final Key THING = Key.of("thing");

    final LocalStore local = new LocalStore();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final AuditWriter writer = new AuditWriter("member-1", local.clock, new SecureRandom());
    final AuditedStore store = new AuditedStore(local.store, writer);
    boolean diskIsLow;
    final AuditQueue queue = new AuditQueue(writer, () -> diskIsLow, local.clock, meters);
    final AuditLog log = new AuditLog(queue, _ -> {});
    final AuditSealer sealer = sealer(new AuditPolicy(1000, Duration.ofDays(30)));
    final AuditTrail trail = new AuditTrail(local.store);

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        AuditContext.end();
        local.close();
    }

    AuditSealer sealer(AuditPolicy policy) {
        return new AuditSealer(local.store, writer, policy, () -> tooLarge.getAsBoolean(), local.clock, meters);
    }

    /** Does something that is audited, as a handler does. */
    void act(String name, Txn txn, String outcome) {
        AuditContext.Act act = AuditContext.begin(Callers.of(Role.EDITOR), "thing.put", Map.of("name", name), "r1");
        act.caller().require(Role.EDITOR, AccessScope.EVERYWHERE);
        AuditContext.note("thing " + name, "old", "new");
        Outcome.await(store.commit(txn));
        log.record(act, outcome);
        AuditContext.end();
    }

    void put(int number) {
        act("n" + number, Txn.of(new PutKey(THING, Value.of("v" + number))), AuditLog.DONE);
    }

    List<AuditLink> entries() {
        return trail.list(ADMIN, ALL, 2000, null, null).entries().reversed();
    }

    AuditVerdict verify() {
        return trail.verify(ADMIN);
    }

    final void chain(int count) {
        for (int i = 1; i <= count; i++) {
            put(i);
        }
        sealer.round();
        assertThat(verify().flaw()).isNull();
    }

    final AuditLink link(long number) {
        return AuditLink.read(local.store.view().find(AuditKeys.entry(number)).orElseThrow());
    }

    final List<Long> find(AuditQuery query) {
        return trail.list(ADMIN, query, 100, null, null).entries().stream().map(AuditLink::number).toList();
    }

    final void admin(String action, String name) {
        AuditContext.Act act = AuditContext.begin(ADMIN, action, Map.of("name", name), "r1");
        Outcome.await(store.commit(Txn.of(new PutKey(THING, Value.of(name)))));
        log.record(act, AuditLog.DONE);
        AuditContext.end();
    }
}
