package dev.roster.server.store.state;

import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnPart;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.ArrayList;
import java.util.List;

/** Executes a {@link CommitParts}: reads and validates all parts, then applies them atomically. */
final class PartsRun {
    private static final String PARTS = "parts";

    private PartsRun() {}

    /**
     * Executes the parts.
     *
     * @throws InvalidCommandException if the parts do not match the command; nothing was changed
     */
    static TxnResult run(Contents contents, CommitParts command) {
        KeyRange staged = KeyRange.prefix(command.parts());
        List<Txn> parts = new ArrayList<>();
        long bytes = 0;
        int operations = 0;
        int compares = 0;
        for (KeyChain chain : contents.keys.in(staged)) {
            KeyValue part = chain.newest().current;
            if (part != null) {
                check("parts", parts.size() + 1, command.count());
                bytes += part.value().size();
                check("bytes", bytes, CommitParts.MAX_BYTES);
                Txn txn = read(part);
                operations += txn.then().size();
                compares += txn.compares().size();
                check("operations", operations, CommitParts.MAX_OPERATIONS);
                check("compares", compares, CommitParts.MAX_OPERATIONS);
                parts.add(txn);
            }
        }
        if (parts.size() != command.count()) {
            throw new InvalidCommandException(PARTS, parts.size() + " parts", command.count() + " parts");
        }
        return TxnRun.runParts(contents, parts, staged);
    }

    private static Txn read(KeyValue part) {
        try {
            return TxnPart.read(part.value()).txn();
        } catch (CorruptStateException e) {
            throw new InvalidCommandException(PARTS, "damaged: " + e.getMessage(), "whole parts");
        }
    }

    private static void check(String what, long given, int most) {
        if (given > most) {
            throw new InvalidCommandException(PARTS, given + " " + what, "at most " + most + " " + what);
        }
    }
}
