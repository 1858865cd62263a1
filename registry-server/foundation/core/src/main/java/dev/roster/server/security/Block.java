package dev.roster.server.security;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a person out. Stored in format 1.
 *
 * @param account a copy of the account that was named, so that the block outlasts a restore of a backup without it
 * @param by the admin
 * @param at when it was set
 * @param reason null if none was given
 */
public record Block(Account account, String by, Instant at, @Nullable String reason) {

    private static final String PREFIX = "security/block/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int FORMAT = 1;

    static List<Block> all(ReadView view) {
        return view.read(ALL, Integer.MAX_VALUE).keys().stream().map(stored -> {
            ValueReader reader = new ValueReader(stored.value(), FORMAT);
            Block block = new Block(StoredAccounts.read(reader), reader.text("by"), reader.instant("at"),
                    reader.optionalText("reason"));
            reader.end();
            return block;
        }).toList();
    }

    /** Returns it with the names that its account has now. Those never widen it, since the blocked person may choose them. */
    Block forDisplay(ReadView view) {
        return new Block(StoredAccounts.find(view, account.id()).orElse(account), by, at, reason);
    }

    Key key() {
        return Key.of(PREFIX + account.id());
    }

    PutKey put() {
        return new PutKey(key(),
                StoredAccounts.write(account, new ValueWriter(FORMAT)).text(by).instant(at).optionalText(reason)
                        .toValue())
                .withoutPrevious();
    }
}
