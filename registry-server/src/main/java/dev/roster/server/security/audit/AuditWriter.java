package dev.roster.server.security.audit;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.AuditSink.Deed;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.security.Caller;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.TokenId;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Value;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes entries of what happens now on this member. May be used by any thread. */
public final class AuditWriter implements AuditStamp {
    /** Has the name of the provider that has vouched for the caller. */
    private static final String PROVIDER = "(provider)";

    private final String member;
    private final InstantSource clock;
    private final SecureRandom random;
    private final Supplier<DataVersion> agreed;

    /**
     * Makes it.
     *
     * @param member name of this member
     * @param agreed the newest version of what may be written
     */
    public AuditWriter(String member, InstantSource clock, SecureRandom random, Supplier<DataVersion> agreed) {
        this.member = member;
        this.clock = clock;
        this.random = random;
        this.agreed = agreed;
    }

    @Override
    public Operation of(AuditContext.Act act) {
        return put(entry(Deed.of(act, AuditLog.DONE))).withoutPrevious();
    }

    /** Returns an entry of what was done just now. */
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

    /** Returns an entry of what this member has done by itself. */
    public AuditEntry own(String action, Map<String, String> target) {
        return entry(new Deed(null, "(member)", "", action, target, AuditLog.DONE, List.of(), null, null));
    }

    /** Says among the targets, before their own names, who has vouched for the caller. */
    private static Map<String, String> withProvider(Map<String, String> target, @Nullable Caller caller) {
        ExternalIdentity voucher = caller == null ? null : caller.voucher();
        if (voucher == null) {
            return target;
        }
        Map<String, String> marked = new TreeMap<>(target);
        marked.put(PROVIDER, voucher.provider());
        return marked;
    }

    /** Returns what stores an entry until it is in the chain. */
    PutKey put(AuditEntry entry) {
        AuditEntry readable = DataVersion.GRANTS.isAfter(agreed.get()) ? entry.withoutReason() : entry;
        return new PutKey(AuditKeys.pending(entry.at(), random.nextLong()), Value.of(readable.canonical()));
    }
}
