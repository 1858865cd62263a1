package dev.roster.server.history;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * The decisions about one subject, in the order of their revisions. Entries are only appended, in the transaction of their action. The
 * keys are {@code history/<namespace>/<type>/<name>/<revision>}.
 */
public record DecisionHistory(NamespaceName namespace, Type type, String name) {
    /** Limit (Configuration): Decisions kept of a change set, and of a service's canaries. */
    public static final int KEPT = 100;

    /** What a history is about. The names are stored. */
    public enum Type {
        CHANGE_SET, CANARY
    }

    /** Returns the keys of all histories of a type. */
    public static KeyRange all(NamespaceName namespace, Type type) {
        return KeyRange.prefix(prefix(namespace, type));
    }

    /** Returns the name of the subject that a key belongs to. */
    public static String nameOf(Key key) {
        return key.utf8().split("/", -1)[3];
    }

    private static String prefix(NamespaceName namespace, Type type) {
        return "history/" + namespace + '/' + type.name().toLowerCase(Locale.ROOT) + '/';
    }

    public KeyRange keys() {
        return KeyRange.prefix(prefix(namespace, type) + name + '/');
    }

    /** Returns the decisions, oldest first. */
    public List<Decision> read(ReadView view) {
        return view.read(keys(), Integer.MAX_VALUE).keys().stream().map(Decision::read).toList();
    }

    /** Returns the operations that append a decision. Their transaction needs the condition {@link #unchanged}. */
    public List<Operation> append(ReadView view, Decision decision) {
        List<Operation> operations = new ArrayList<>(
                List.of(new Operation.PutKey(next(view), decision.write()).withoutPrevious()));
        view.read(keys(), Integer.MAX_VALUE).keys().reversed().stream().skip(KEPT - 1)
                .forEach(old -> operations.add(new Operation.DeleteKeys(old.key()).withoutPrevious()));
        return operations;
    }

    /** Returns the condition that nothing was appended since a view. */
    public Compare unchanged(ReadView view) {
        return new Compare(keys(), Compare.Field.MODIFIED, Compare.Relation.LESS, view.revision().value() + 1, null);
    }

    private Key next(ReadView view) {
        return Key.of(prefix(namespace, type) + name + '/' + HexFormat.of().toHexDigits(view.revision().value()));
    }
}
