package dev.roster.server.security.audit;

import dev.roster.server.security.audit.AuditSealer.AuditMark;
import dev.roster.server.security.audit.AuditTrail.AuditVerdict;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.KeyValue;
import org.jspecify.annotations.Nullable;

/** Verifies a chain entry by entry, up to the first invalid one. Not thread-safe. */
final class ChainCheck {
    private final AuditMark anchor;
    private AuditMark mark;
    private AuditVerdict.@Nullable Flaw flaw;

    /**
     * Starts after the anchor.
     *
     * @param anchor the last entry that was dropped
     */
    ChainCheck(AuditMark anchor) {
        this.anchor = anchor;
        this.mark = anchor;
    }

    boolean isOver() {
        return flaw != null;
    }

    /** Takes the next entry, in the order of keys. */
    void add(KeyValue stored) {
        if (flaw != null) {
            return;
        }
        long expected = mark.number() + 1;
        try {
            AuditLink link = AuditLink.read(stored);
            if (!stored.key().equals(AuditKeys.entry(expected)) || link.number() != expected) {
                flaw = new AuditVerdict.Flaw(expected, "it is missing, or another one is in its place");
            } else if (!link.previous().equals(mark.hash())) {
                flaw = new AuditVerdict.Flaw(expected,
                        "its previous hash does not match: the entry before it was changed or replaced");
            } else if (!link.isGenuine()) {
                flaw = new AuditVerdict.Flaw(expected, "it was changed: its hash does not match");
            } else {
                link.entry();
                mark = link.mark();
            }
        } catch (CorruptStateException | IllegalArgumentException e) {
            flaw = new AuditVerdict.Flaw(expected, "it cannot be read: " + e.getMessage());
        }
    }

    /**
     * Returns the result.
     *
     * @param head where the chain should end
     */
    AuditVerdict verdict(long revision, AuditMark head, long pending) {
        if (flaw == null && !mark.equals(head)) {
            flaw = new AuditVerdict.Flaw(Math.min(mark.number(), head.number()) + 1,
                    mark.number() < head.number()
                            ? "it is missing, as are all later entries up to " + head.number()
                            : "it is past the end of the chain, or the end was changed");
        }
        return new AuditVerdict(revision, anchor.number() + 1, head.number(), mark.number() - anchor.number(),
                head.hash(), pending, flaw);
    }
}
