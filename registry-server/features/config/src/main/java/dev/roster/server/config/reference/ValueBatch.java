package dev.roster.server.config.reference;

import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Txn;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The values of as many items as one transaction takes. Not thread-safe. */
final class ValueBatch {

    /** Each item takes three of a transaction's compares. */
    private static final int MAX_ITEMS = 200;
    private static final int MAX_BYTES = 512 * 1024;

    final Set<Compare> compares = new LinkedHashSet<>();
    final List<Operation> operations = new ArrayList<>();
    private int bytes;

    ValueBatch(Compare bindingUnchanged) {
        compares.add(bindingUnchanged);
    }

    void add(ReferenceValues values) {
        operations.add(values.store());
        bytes += values.toValue().size();
    }

    boolean isFull() {
        return operations.size() >= MAX_ITEMS || bytes >= MAX_BYTES;
    }

    Txn txn() {
        return new Txn(List.copyOf(compares), operations, List.of());
    }
}
