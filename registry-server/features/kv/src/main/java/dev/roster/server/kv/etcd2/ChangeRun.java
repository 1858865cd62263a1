package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.etcd2.NodeChange.AppendNode;
import dev.roster.server.kv.etcd2.NodeChange.Condition;
import dev.roster.server.kv.etcd2.NodeChange.Content;
import dev.roster.server.kv.etcd2.NodeChange.CreateNode;
import dev.roster.server.kv.etcd2.NodeChange.DeleteNode;
import dev.roster.server.kv.etcd2.NodeChange.ExpireNode;
import dev.roster.server.kv.etcd2.NodeChange.SetNode;
import dev.roster.server.kv.etcd2.NodeChange.UpdateNode;
import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.platform.FairLimit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Applies one change to a draft by the rules of etcd 3.4. All checks run first, in etcd's order. */
final class ChangeRun {

    /**
     * Limit (etcd): Keys and directories in v2.
     *
     * <p>A directory of any size is deleted in one revision, blocking all other commands.
     */
    static final int MAX_NODES = 200_000;

    private final Draft draft;
    private final TreeView tree;
    private final NodeChange change;
    private final NodeAccess access;
    private final Instant now;
    private final long index;

    ChangeRun(Draft draft, NodeChange change, NodeAccess access, Instant now) {
        this.draft = draft;
        this.tree = draft.tree();
        this.change = change;
        this.access = access;
        this.now = now;
        this.index = tree.head().index() + 1;
    }

    NodeEvent run() {
        if (change.path().isRoot() && !(change instanceof AppendNode)
                && change.action() != NodeEvent.Action.COMPARE_AND_DELETE) {
            throw tree.refusal(Reason.ROOT_IS_READ_ONLY, "/");
        }
        return draft.conclude(switch (change) {
            case SetNode set -> set(set.path(), set.content());
            case CreateNode create -> create(create.path(), create.content());
            case AppendNode append ->
                create(append.path().child(String.format(Locale.ROOT, "%020d", index)), append.content());
            case UpdateNode update -> update(update.content(), update.condition());
            case DeleteNode delete -> delete(delete);
            case ExpireNode expire -> expire(expire.at());
        });
    }

    private NodeEvent set(NodePath path, Content content) {
        if (!content.refresh() && tree.findEntry(path).isEmpty()) {
            return create(path, content);
        }
        Node previous = existing();
        requireFile(previous);
        access.require(content.directory());
        String value = content.refresh() ? previous.value() : content.value();
        Node node = new Node(path, content.directory(), content.directory() ? null : value, index, index,
                expiry(content));
        draft.put(List.of(node));
        return new NodeEvent(change.action(), node, previous, content.refresh(), now);
    }

    private NodeEvent create(NodePath path, Content content) {
        access.require(content.directory() || change instanceof AppendNode);
        if (tree.findEntry(path).isPresent()) {
            throw tree.refusal(Reason.EXISTS, path.text());
        }
        List<NodePath> missing = tree.missingAncestors(path);
        long nodes = tree.head().nodes();
        if (nodes + missing.size() >= MAX_NODES
                && missing.size() >= FairLimit.room(MAX_NODES, nodes, draft.nodesInTopDirectory(path))) {
            throw tree.refusal(Reason.TREE_FULL,
                    "the tree may have " + MAX_NODES + " keys and directories; delete some");
        }
        List<Node> made = new ArrayList<>();
        missing.forEach(ancestor -> made.add(new Node(ancestor, true, null, index, index, null)));
        Node node = new Node(path, content.directory(), content.directory() ? null : content.value(), index, index,
                expiry(content));
        made.add(node);
        draft.put(made);
        return new NodeEvent(change.action(), node, null, false, now);
    }

    private NodeEvent update(Content content, Condition condition) {
        Node previous = existing();
        check(condition, previous);
        if (!content.value().isEmpty()) {
            requireFile(previous);
        }
        String value = content.refresh() || previous.directory() ? previous.value() : content.value();
        Node node = new Node(previous.path(), previous.directory(), value, previous.created(), index, expiry(content));
        // As in etcd, only the event has the new index of a directory.
        draft.put(List.of(node.directory()
                ? new Node(node.path(), true, null, node.created(), previous.modified(), node.expiry())
                : node));
        return new NodeEvent(change.action(), node, previous, content.refresh(), now);
    }

    private NodeEvent delete(DeleteNode delete) {
        Node previous = existing();
        check(delete.condition(), previous);
        if (!delete.recursive()) {
            if (!delete.directory()) {
                requireFile(previous);
            } else if (previous.directory() && draft.hasChildren(previous.path())) {
                throw tree.refusal(Reason.NOT_EMPTY, previous.path().text());
            }
        }
        return remove(previous);
    }

    private NodeEvent expire(Instant at) {
        Node previous = existing();
        if (previous.expiry() == null || !previous.expiry().at().equals(at)) {
            throw tree.refusal(Reason.COMPARE_FAILED, previous.path().text());
        }
        return remove(previous);
    }

    private NodeEvent remove(Node previous) {
        draft.remove(previous);
        Node gone = new Node(previous.path(), previous.directory(), null, previous.created(), index, null);
        return new NodeEvent(change.action(), gone, previous, false, now);
    }

    private Node existing() {
        Node node = tree.get(change.path());
        access.require(node.directory());
        return node;
    }

    private void check(Condition condition, Node node) {
        if (condition.isNone()) {
            return;
        }
        requireFile(node);
        List<String> mismatches = new ArrayList<>();
        if (!condition.value().isEmpty() && !condition.value().equals(node.value())) {
            mismatches.add("[" + condition.value() + " != " + node.value() + "]");
        }
        if (condition.index() != 0 && condition.index() != node.modified()) {
            mismatches.add("[" + Long.toUnsignedString(condition.index()) + " != " + node.modified() + "]");
        }
        if (!mismatches.isEmpty()) {
            throw tree.refusal(Reason.COMPARE_FAILED, String.join(" ", mismatches));
        }
    }

    private void requireFile(Node node) {
        if (node.directory()) {
            throw tree.refusal(Reason.NOT_A_FILE, node.path().text());
        }
    }

    private Node.@Nullable Expiry expiry(Content content) {
        return content.ttl() == null ? null : new Node.Expiry(now.plus(content.ttl()), content.ttl());
    }
}
