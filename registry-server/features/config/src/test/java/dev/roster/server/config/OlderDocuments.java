package dev.roster.server.config;

import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/** Stores documents as members did before they were refused. */
public final class OlderDocuments {
    private OlderDocuments() {}

    /** Stores a document as the next version of an item, whatever it says. */
    public static void store(Store store, ItemKey item, DocumentFormat format, String content) {
        ItemState state = ItemState.read(store.view(), item);
        try {
            String hash = HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8)));
            ReleaseEntry entry = new ReleaseEntry(state.lastVersion() + 1, Action.PUBLISHED, format, hash, null, null,
                    Instant.EPOCH, "ann", ReleaseEntry.NOT_YET);
            Outcome.await(store.commit(new Txn(state.unchanged(), state.next(entry, content), List.of())));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
