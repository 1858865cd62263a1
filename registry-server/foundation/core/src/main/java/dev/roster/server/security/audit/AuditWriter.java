package dev.roster.server.security.audit;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.AuditSink.Deed;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.security.Caller;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.TokenId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Value;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Creates audit entries for this member. Thread-safe. */
public final class AuditWriter implements AuditStamp {
    /** The target key for the caller's identity provider. */
    private static final String PROVIDER = "(provider)";

    private final String member;
    private final InstantSource clock;
    /** Starts at random, so that the keys of members and of restarts differ. */
    private final AtomicLong serial;

    /**
     * Creates the writer.
     *
     * @param member name of this member
     */
    public AuditWriter(String member, InstantSource clock, SecureRandom random) {
        this.member = member;
        this.clock = clock;
        this.serial = new AtomicLong(random.nextLong());
    }

    @Override
    public Operation of(AuditContext.Act act) {
        return put(entry(Deed.of(act, AuditLog.DONE)).withPriority(act.priority())).withoutPrevious();
    }

    /** Returns an entry with the current time. */
    public AuditEntry entry(Deed deed) {
        Caller caller = deed.caller();
        TokenId token = caller == null ? null : caller.token();
        String name = caller != null ? caller.name() : deed.claimed() == null ? "" : deed.claimed();
        return new AuditEntry(clock.instant(), member, name, caller != null,
                caller == null ? "" : caller.rights().highest().label(), token == null ? null : token.value(),
                deed.address(), deed.requestId(), deed.action(), withProvider(deed.target(), caller), deed.outcome(),
                deed.changes(),
                deed.allowedBy());
    }

    /** Returns an entry for an action of this member itself. */
    public AuditEntry own(String action, Map<String, String> target) {
        return entry(new Deed(null, "(member)", "", action, target, AuditLog.DONE, List.of(), null, null));
    }

    /** Adds the caller's identity provider to the targets, under a key that sorts first. */
    private static Map<String, String> withProvider(Map<String, String> target, @Nullable Caller caller) {
        ExternalIdentity voucher = caller == null ? null : caller.voucher();
        if (voucher == null) {
            return target;
        }
        Map<String, String> marked = new TreeMap<>(target);
        marked.put(PROVIDER, voucher.provider());
        return marked;
    }

    /** Returns the operation that stores an entry as pending. */
    PutKey put(AuditEntry entry) {
        return new PutKey(AuditKeys.pending(entry.at(), serial.incrementAndGet()), Value.of(entry.canonical()));
    }
}
