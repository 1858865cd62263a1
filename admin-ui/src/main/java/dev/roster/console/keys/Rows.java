package dev.roster.console.keys;

import dev.roster.api.kv.KeyDirectory;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyListing;
import dev.roster.console.layout.Address;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the rows of the table of keys from a listing, and lists the directories in it that are open. */
final class Rows {
    /** Deeper directories get a page of their own, where their names have room. */
    static final int MAX_DEPTH = 5;

    private static final int ROWS_OF_A_BRANCH = 30;

    private final Tree tree;
    private final View view;
    private final Address here;
    private final List<Row> rows = new ArrayList<>();
    private Branches branches;

    private Rows(Tree tree, View view, Address here) {
        this.tree = tree;
        this.view = view;
        this.here = here;
        this.branches = Branches.parse(view.open());
    }

    /** A row; the template has a fragment for each kind. */
    sealed interface Row {
        String kind();
    }

    /** @param name what follows its directory; empty if the key ends with the slash */
    record Leaf(int depth, String name, KeyEntry entry, Address link) implements Row {
        @Override
        public String kind() {
            return "leaf";
        }
    }

    /**
     * @param toggle opens or closes it; null if that cannot be done in place
     * @param page has it at the top
     */
    record Branch(int depth, String name, KeyDirectory directory, boolean open, @Nullable Address toggle, Address page)
            implements
                Row {
        @Override
        public String kind() {
            return "branch";
        }
    }

    /** Ends a branch that has more than is shown. */
    record Rest(int depth, long count, Address page) implements Row {
        @Override
        public String kind() {
            return "rest";
        }
    }

    /**
     * Returns the rows. If the address does not say what is open, the way to the chosen key is, and so is a directory that is alone.
     *
     * @param here this page, with the chosen key
     */
    static List<Row> of(Tree tree, View view, Address here, KeyListing top) {
        Rows made = new Rows(tree, view, here);
        if (view.open().isEmpty()) {
            made.branches = made.branches.opening(here.value("key"));
        }
        made.add(top, view.prefix(), 0, view.open().isEmpty());
        return made.rows;
    }

    private void add(KeyListing listing, String prefix, int depth, boolean trunk) {
        boolean alone = trunk && listing.items().isEmpty() && listing.directories().size() == 1;
        for (KeyDirectory directory : listing.directories()) {
            addBranch(directory, prefix, depth, alone);
        }
        Address same = here.with("open", view.flat() ? null : branches).with("revision", null);
        for (KeyEntry entry : listing.items()) {
            rows.add(new Leaf(depth, after(prefix, entry.key()), entry, same.with("key", entry.key())));
        }
    }

    private void addBranch(KeyDirectory directory, String prefix, int depth, boolean opened) {
        String path = directory.prefix();
        Address page = view.top().with("prefix", path);
        if (depth == MAX_DEPTH || path.length() > Branches.MAX_LENGTH) {
            rows.add(new Branch(depth, after(prefix, path), directory, false, null, page));
            return;
        }
        if (opened) {
            branches = branches.opening(path);
        }
        boolean open = branches.isOpen(path);
        rows.add(new Branch(depth, after(prefix, path), directory, open,
                here.with("open", open ? branches.closing(path) : branches.opening(path)), page));
        if (open) {
            KeyListing inside = tree.list(tree.below(path, ROWS_OF_A_BRANCH).query("delimiter", "/"));
            add(inside, path, depth + 1, opened);
            if (inside.nextCursor() != null) {
                rows.add(new Rest(depth + 1, directory.count(), page));
            }
        }
    }

    /** A prefix that somebody typed may spell its bytes in another way than the API does. */
    private static String after(String prefix, String path) {
        return path.startsWith(prefix) ? path.substring(prefix.length()) : path;
    }
}
