package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds nodes, at one revision or in a draft.
 *
 * @param values gives the value of a key of the store
 */
record TreeView(NodeKeys keys, Function<Key, Optional<Value>> values) {

    static TreeView of(NodeKeys keys, ReadView view) {
        return new TreeView(keys, key -> view.find(key).map(KeyValue::value));
    }

    TreeHead head() {
        return values.apply(keys.head()).map(NodeRecords::head).orElse(TreeHead.EMPTY);
    }

    /** Finds a node, without its value. */
    Optional<Node> findEntry(NodePath path) {
        return path.isRoot()
                ? Optional.of(Node.ROOT)
                : values.apply(keys.entry(path)).map(value -> NodeRecords.entry(path, value));
    }

    Node withValue(Node entry) {
        return entry.directory() ? entry : entry.withValue(values.apply(keys.content(entry)).orElseThrow().utf8());
    }

    /**
     * Returns a node with its value.
     *
     * @throws NodeException naming the first node on the way that is missing, or is a file
     */
    Node get(NodePath path) {
        return findEntry(path).map(this::withValue).orElseThrow(
                () -> refusal(Reason.NOT_FOUND, missingAncestors(path).stream().findFirst().orElse(path).text()));
    }

    /**
     * Returns the directories that a node needs and that do not exist, the highest first.
     *
     * @throws NodeException if a file is in the way
     */
    List<NodePath> missingAncestors(NodePath path) {
        List<NodePath> missing = new ArrayList<>();
        for (NodePath ancestor : path.ancestors().reversed()) {
            Optional<Node> found = findEntry(ancestor);
            if (found.isPresent()) {
                if (!found.get().directory()) {
                    throw refusal(Reason.NOT_A_DIRECTORY, ancestor.text());
                }
                break;
            }
            missing.add(ancestor);
        }
        return missing.reversed();
    }

    NodeException refusal(Reason reason, String subject) {
        return new NodeException(reason, subject, head().index());
    }
}
