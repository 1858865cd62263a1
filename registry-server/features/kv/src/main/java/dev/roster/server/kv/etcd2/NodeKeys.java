package dev.roster.server.kv.etcd2;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/**
 * The store layout of a namespace's tree, below {@code kv/<namespace>/etcd-v2}.
 *
 * <pre>
 * //a/b                the value of the file /a/b as it is, so that API and console show it like any key
 * //a/                 empty, for the directory /a
 * !nodes/entry/a//b    indexes and expiry. The last slash is doubled, so that the children of /a are one
 *                      range, and its descendants another around it
 * !nodes/head          see {@link TreeHead}
 * !nodes/event/SLOT    a ring, since deleted keys would slow ranges down
 * !nodes/line/WRITER   empty, for a member that waits for its turn
 * </pre>
 */
final class NodeKeys {

    /** Slots of the ring: as many events as etcd keeps. Part of the stored form. */
    static final int WINDOW_EVENTS = 1000;

    private final Tree tree;
    private final String own;
    private final String entries;
    private final Key head;

    NodeKeys(Tree tree) {
        this.tree = tree;
        this.own = tree.own("nodes/").utf8();
        this.entries = own + "entry";
        this.head = Key.of(own + "head");
    }

    /** Returns the key of a node as API, console, grants and quota know it. */
    static Key name(Node node) {
        return Key.of(node.directory() ? node.path().below() : node.path().text());
    }

    /** Returns the path of the node that has this {@link #name}. */
    static NodePath named(Key name) {
        String text = name.utf8();
        return new NodePath(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
    }

    NamespaceName namespace() {
        return tree.namespace();
    }

    Key head() {
        return head;
    }

    Key content(Node node) {
        return tree.stored(name(node));
    }

    /** Returns the contents of a directory and of its descendants. */
    KeyRange contents(NodePath directory) {
        return tree.stored(KeyRange.prefix(directory.below()));
    }

    Key entry(NodePath path) {
        int slash = path.text().lastIndexOf('/');
        return Key.of(entries + path.text().substring(0, slash + 1) + path.text().substring(slash));
    }

    NodePath pathOf(Key entry) {
        return new NodePath(entry.utf8().substring(entries.length()).replace("//", "/"));
    }

    KeyRange children(NodePath directory) {
        return KeyRange.prefix(entries + directory.below() + "/");
    }

    KeyRange descendants(NodePath directory) {
        return KeyRange.prefix(entries + directory.below());
    }

    Key event(long index) {
        return Key.of(own + "event/" + index % WINDOW_EVENTS);
    }

    KeyRange line() {
        return KeyRange.prefix(own + "line/");
    }
}
