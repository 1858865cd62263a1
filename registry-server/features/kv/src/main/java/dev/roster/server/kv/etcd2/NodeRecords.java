package dev.roster.server.kv.etcd2;

import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;

/** The stored forms of head, entries and events. */
final class NodeRecords {

    private static final int VERSION = 1;

    private NodeRecords() {}

    static Value ofHead(TreeHead head) {
        return new ValueWriter(VERSION).number(head.index()).number(head.oldest()).number(head.windowBytes())
                .number(head.nodes()).toValue();
    }

    static TreeHead head(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        TreeHead head = new TreeHead(reader.number("index"), reader.number("oldest"), reader.number("window bytes"),
                reader.number("nodes"));
        reader.end();
        return head;
    }

    /** Returns the entry of a node: all but its path and value. */
    static Value ofEntry(Node node) {
        return write(new ValueWriter(VERSION), node).toValue();
    }

    static Node entry(NodePath path, Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        Node node = read(reader, path);
        reader.end();
        return node;
    }

    static Value ofEvent(NodeEvent event) {
        Node previous = event.previous();
        ValueWriter writer = new ValueWriter(VERSION).choice(event.action()).text(event.node().path().text());
        write(writer, event.node()).optionalText(event.node().value()).flag(previous != null);
        if (previous != null) {
            write(writer, previous).optionalText(previous.value());
        }
        return writer.flag(event.refresh()).instant(event.time()).toValue();
    }

    static NodeEvent event(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        NodeEvent.Action action = reader.choice("action", NodeEvent.Action.class);
        NodePath path = new NodePath(reader.text("path"));
        Node node = read(reader, path).withValue(reader.optionalText("value"));
        Node previous = reader.flag("existed")
                ? read(reader, path).withValue(reader.optionalText("previous value"))
                : null;
        NodeEvent event = new NodeEvent(action, node, previous, reader.flag("refresh"), reader.instant("time"));
        reader.end();
        return event;
    }

    private static ValueWriter write(ValueWriter writer, Node node) {
        Node.Expiry expiry = node.expiry();
        writer.flag(node.directory()).number(node.created()).number(node.modified()).flag(expiry != null);
        return expiry == null ? writer : writer.instant(expiry.at()).duration(expiry.ttl());
    }

    private static Node read(ValueReader reader, NodePath path) {
        return new Node(path, reader.flag("directory"), null, reader.number("created"), reader.number("modified"),
                reader.flag("expires") ? new Node.Expiry(reader.instant("expiry"), reader.duration("ttl")) : null);
    }
}
