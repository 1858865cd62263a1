package dev.roster.server.store.state;

import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether the conditions of a transaction hold at a revision. */
final class CompareCheck {

    private CompareCheck() {}

    static boolean allHold(KeyIndex keys, List<Compare> compares, long revision) {
        for (Compare compare : compares) {
            if (!holds(keys, compare, revision)) {
                return false;
            }
        }
        return true;
    }

    private static boolean holds(KeyIndex keys, Compare compare, long revision) {
        boolean any = false;
        for (KeyChain chain : keys.in(compare.range())) {
            KeyValue present = chain.at(revision);
            if (present != null) {
                if (!holdsFor(present, compare)) {
                    return false;
                }
                any = true;
            }
        }
        return any || holdsFor(null, compare);
    }

    /** A key that does not exist has version, revisions and lease 0; no comparison with its value holds. */
    private static boolean holdsFor(@Nullable KeyValue present, Compare compare) {
        Value value = compare.value();
        if (value != null) {
            return present != null && related(present.value().compareTo(value), compare.relation());
        }
        long left = present == null ? 0 : switch (compare.field()) {
            case VERSION -> present.version();
            case CREATED -> present.created().value();
            case MODIFIED -> present.modified().value();
            case LEASE -> present.lease().value();
            case VALUE -> throw new IllegalStateException("a comparison with a value has one");
        };
        return related(Long.compare(left, compare.number()), compare.relation());
    }

    private static boolean related(int order, Compare.Relation relation) {
        return switch (relation) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case GREATER -> order > 0;
        };
    }
}
