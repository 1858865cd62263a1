package dev.roster.server.config.git.jgit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.config.git.Repositories.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.treewalk.CanonicalTreeParser;
import org.jspecify.annotations.Nullable;

/** Lists the files of a commit, following symbolic links within its tree. Never touches the file system. Single use. */
final class TreeListing {
    /** Trees can share subtrees, so a few bytes can expand to millions of folders. */
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_PATH_BYTES = 1024;
    /** Links followed to resolve one path, as in Linux. */
    private static final int MAX_LINKS = 40;

    private final ObjectReader reader;
    private final Node root;
    private final Predicate<String> selected;
    private final int limit;
    private final List<Entry> files = new ArrayList<>();
    private final Map<ObjectId, Map<String, Child>> trees = new HashMap<>();
    /** The folders being listed. A link to one of them is circular. */
    private final Set<ObjectId> open = new HashSet<>();
    private int seen;
    private int parsed;
    private int links;

    private record Child(ObjectId id, int type) {}

    private record Node(@Nullable Node parent, ObjectId id, int type) {}

    TreeListing(ObjectReader reader, ObjectId tree, Predicate<String> selected, int limit) {
        this.reader = reader;
        this.root = new Node(null, tree, FileMode.TYPE_TREE);
        this.selected = selected;
        this.limit = limit;
    }

    static void requireBounds(int pathBytes, int entries) throws IOException {
        if (entries > MAX_ENTRIES || pathBytes > MAX_PATH_BYTES) {
            throw new IOException("it has more than " + MAX_ENTRIES + " files and folders, or a path of more than "
                    + MAX_PATH_BYTES + " bytes");
        }
    }

    /** Returns the files below a folder, none if it does not exist. */
    List<Entry> below(String folder) throws IOException {
        Node top = resolve(root, folder);
        if (top != null && top.type == FileMode.TYPE_TREE) {
            list(top, "", links > 0);
        }
        return files;
    }

    private void list(Node folder, String prefix, boolean linked) throws IOException {
        open.add(folder.id);
        for (Map.Entry<String, Child> child : children(folder).entrySet()) {
            String path = prefix + child.getKey();
            requireBounds(path.getBytes(UTF_8).length, ++seen);
            if (files.size() < limit && !child.getKey().startsWith(".")) {
                links = 0;
                Node node = follow(folder, child.getValue());
                add(path, node, linked || links > 0);
            }
        }
        open.remove(folder.id);
    }

    private void add(String path, @Nullable Node node, boolean linked) throws IOException {
        if (node != null && node.type == FileMode.TYPE_TREE && !open.contains(node.id)) {
            list(node, path + "/", linked);
        } else if (selected.test(path)) {
            files.add(new Entry(path, (node == null ? ObjectId.zeroId() : node.id).name(),
                    node != null && node.type == FileMode.TYPE_FILE, linked));
        }
    }

    private @Nullable Node follow(Node folder, Child child) throws IOException {
        if (child.type != FileMode.TYPE_SYMLINK) {
            return new Node(folder, child.id, child.type);
        }
        if (++links > MAX_LINKS || reader.getObjectSize(child.id, Constants.OBJ_BLOB) > MAX_PATH_BYTES) {
            return null;
        }
        String target = new String(reader.open(child.id, Constants.OBJ_BLOB).getCachedBytes(), UTF_8);
        return target.startsWith("/") ? null : resolve(folder, target);
    }

    private @Nullable Node resolve(Node folder, String path) throws IOException {
        Node node = folder;
        for (String name : path.split("/", -1)) {
            requireBounds(0, ++seen);
            if (node == null || node.type != FileMode.TYPE_TREE) {
                return null;
            }
            if (name.equals("..")) {
                node = node.parent;
            } else if (!name.isEmpty() && !name.equals(".")) {
                Child child = children(node).get(name);
                node = child == null ? null : follow(node, child);
            }
        }
        return node;
    }

    private Map<String, Child> children(Node folder) throws IOException {
        Map<String, Child> children = trees.get(folder.id);
        if (children == null) {
            children = new LinkedHashMap<>();
            for (CanonicalTreeParser entry = new CanonicalTreeParser(null, reader, folder.id); !entry.eof(); entry
                    .next(1)) {
                requireBounds(entry.getEntryPathLength(), ++parsed);
                children.put(entry.getEntryPathString(),
                        new Child(entry.getEntryObjectId(), entry.getEntryRawMode() & FileMode.TYPE_MASK));
            }
            trees.put(folder.id, children);
        }
        return children;
    }
}
