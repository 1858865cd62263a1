package dev.roster.server.security;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Which token was made by which: those that a token has made end with it. Kept in keys of their own, so that the record of a
 * token is as members know it that have no such keys.
 *
 * @param user of all tokens of a line
 */
record TokenLineage(String user) {
    private static final String PREFIX = "security/issued/";
    private static final int VERSION = 1;
    private static final int READ_AT_ONCE = 500;

    /**
     * A token of a line.
     *
     * @param maker by which it was made, itself if it is the first
     */
    record Link(TokenId maker, TokenId id) {}

    /** Returns what notes that a token was made by another. */
    PutKey note(TokenId maker, TokenId made) {
        return new PutKey(key(maker, made), new ValueWriter(VERSION).toValue()).withoutPrevious();
    }

    /** Returns a token, those that it has made, those that these have made, and so on; each after its maker. */
    List<Link> from(ReadView view, TokenId first) {
        List<Link> line = new ArrayList<>(List.of(new Link(first, first)));
        for (int next = 0; next < line.size(); next++) {
            addMadeBy(view, line.get(next).id(), line);
        }
        return line;
    }

    private void addMadeBy(ReadView view, TokenId maker, List<Link> line) {
        String prefix = prefix(maker);
        KeyRange range = KeyRange.prefix(prefix);
        boolean more = true;
        while (more) {
            KeysRead read = view.read(range, READ_AT_ONCE);
            for (KeyValue entry : read.keys()) {
                line.add(new Link(maker, new TokenId(entry.key().utf8().substring(prefix.length()))));
            }
            more = read.more();
            range = more ? range.after(read.keys().getLast().key()) : range;
        }
    }

    /** Returns the condition that a token has made no other since a view. */
    Compare madeNoneSince(ReadView view, TokenId maker) {
        return new Compare(KeyRange.prefix(prefix(maker)), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null);
    }

    /** Returns what deletes a token that has made no other, and the note of who made it. */
    List<Operation> deletions(Link link) {
        return List.of(new DeleteKeys(StoredToken.withId(link.id())).withoutPrevious(),
                new DeleteKeys(key(link.maker(), link.id())).withoutPrevious());
    }

    /** Returns what forgets which tokens another has made. */
    Operation forget(TokenId maker) {
        return new DeleteKeys(KeyRange.prefix(prefix(maker))).withoutPrevious();
    }

    /** Returns what forgets all lines of the user. */
    Operation forgetAll() {
        return new DeleteKeys(KeyRange.prefix(PREFIX + user + '/')).withoutPrevious();
    }

    private Key key(TokenId maker, TokenId made) {
        return Key.of(prefix(maker) + made.value());
    }

    private String prefix(TokenId maker) {
        return PREFIX + user + '/' + maker.value() + '/';
    }
}
