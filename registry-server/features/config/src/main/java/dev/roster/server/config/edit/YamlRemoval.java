package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Removes properties from YAML or JSON. Parents that become empty go too, because Spring Boot would read them as
 * properties with an empty value.
 *
 * @param goes whether the entry with a name is removed
 */
record YamlRemoval(SourceText source, BiPredicate<String, Entry> goes) {

    List<Splice> from(SourceNode root) {
        List<Splice> splices = new ArrayList<>();
        removeIn(root, "", splices);
        return splices;
    }

    /** Returns whether the node loses all of its entries. */
    private boolean removeIn(SourceNode node, String path, List<Splice> splices) {
        Entry lastKept = null;
        for (Entry entry : node.entries()) {
            String child = entry.nameIn(path);
            int end = entry.value().end();
            if (!goes.test(child, entry)) {
                if (!removeIn(entry.value(), child, splices)) {
                    lastKept = entry;
                    continue;
                }
                // Comments between a parent and its last child stay.
                end = entry.value().isBlock() ? entry.indicatorEnd() : end;
            }
            splices.add(node.isFlow() ? inFlow(entry) : inBlock(entry, end));
        }
        if (node.isFlow() && lastKept != null && !lastKept.equals(node.entries().getLast())
                && commaAfter(source, node.entries().getLast()) < 0) {
            int comma = commaAfter(source, lastKept);
            splices.add(new Splice(comma, source.endsLine(comma + 1) ? comma + 1 : source.skipBlanks(comma + 1), ""));
        }
        return lastKept == null && !node.entries().isEmpty();
    }

    /** The dash of a list element stays if the element has further entries. */
    private Splice inBlock(Entry entry, int end) {
        if (source.startsLine(entry.start())) {
            return source.removeLines(entry.start(), end);
        }
        int dashEnd = source.lineStart(entry.start()) + source.before(entry.start()).stripTrailing().length();
        return new Splice(dashEnd, source.lineEnd(end), "");
    }

    private Splice inFlow(Entry entry) {
        int comma = commaAfter(source, entry);
        int end = comma < 0 ? entry.value().end() : comma + 1;
        if (source.startsLine(entry.start()) && source.endsLine(end)) {
            return source.removeLines(entry.start(), end);
        }
        return new Splice(entry.start(), comma < 0 || source.endsLine(end) ? end : source.skipBlanks(end), "");
    }

    /** Returns the offset of the comma that follows an entry in braces or brackets, or -1. */
    static int commaAfter(SourceText source, Entry entry) {
        int at = entry.value().end();
        while (at < source.text().length() && source.endsLine(at)) {
            at = source.nextLine(at);
        }
        at = source.skipBlanks(at);
        return source.text().startsWith(",", at) ? at : -1;
    }
}
