package dev.roster.server.config;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation;
import java.util.ArrayList;
import java.util.List;

/** Commits changes of any size together with their audit entry. Thread-safe; blocks on the store. */
public final class LargeChanges {
    /** Key prefix for the parts of imports and publications. */
    public static final String PARTS = "config/import/";

    private final LargeTxn large;
    private final AuditStamp stamp;

    public LargeChanges(LargeTxn large, AuditStamp stamp) {
        this.large = large;
        this.stamp = stamp;
    }

    /** Commits like {@link LargeTxn}. The parts are not audited; the command that applies them has the entry. */
    public TxnResult commit(List<Compare> compares, List<Operation> operations, LargeTxn.Listener listener) {
        AuditContext.Act act = AuditContext.current().orElse(null);
        List<Operation> all = new ArrayList<>(operations);
        if (act != null) {
            all.add(stamp.of(act));
        }
        TxnResult result = AuditContext.outside(() -> large.commit(compares, all, listener));
        if (act != null && result.succeeded()) {
            act.markStored();
        }
        return result;
    }
}
