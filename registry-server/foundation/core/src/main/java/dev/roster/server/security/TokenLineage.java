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
 * Records which token issued which, so that revocation cascades. Kept in separate keys.
 *
 * @param user the owner of all tokens in the lineage
 */
record TokenLineage(String user) {
    private static final String PREFIX = "security/issued/";
    private static final int VERSION = 1;
    private static final int READ_AT_ONCE = 500;

    /**
     * A token in a lineage.
     *
     * @param maker the issuing token; itself for the root
     */
    record Link(TokenId maker, TokenId id) {}

    /** Returns the operation that records that one token issued another. */
    PutKey note(TokenId maker, TokenId made) {
        return new PutKey(key(maker, made), new ValueWriter(VERSION).toValue()).withoutPrevious();
    }

    /** Returns a token and all its descendants, each after its issuer. */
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

    /** Returns a guard that a token has issued no other since a view. */
    Compare madeNoneSince(ReadView view, TokenId maker) {
        return new Compare(KeyRange.prefix(prefix(maker)), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null);
    }

    /** Returns the operations that delete a leaf token and its link to its issuer. */
    List<Operation> deletions(Link link) {
        return List.of(new DeleteKeys(StoredToken.withId(link.id())).withoutPrevious(),
                new DeleteKeys(key(link.maker(), link.id())).withoutPrevious());
    }

    /** Returns the operation that deletes the links from a token to those it issued. */
    Operation forget(TokenId maker) {
        return new DeleteKeys(KeyRange.prefix(prefix(maker))).withoutPrevious();
    }

    /** Returns the operation that deletes all of the user's links. */
    Operation forgetAll() {
        return new DeleteKeys(KeyRange.prefix(PREFIX + user + '/')).withoutPrevious();
    }

    private Key key(TokenId maker, TokenId made) {
        return Key.of(prefix(maker) + made.value());
    }

    private String prefix(TokenId maker) {
        return PREFIX + user + '/' + maker.value() + '/';
    }

    /** Returns the compare that holds while no token of the user has issued another since a view. */
    Compare noneMadeSince(ReadView view) {
        return new Compare(KeyRange.prefix(PREFIX + user + '/'), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null);
    }
}
