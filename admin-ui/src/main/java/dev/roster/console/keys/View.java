package dev.roster.console.keys;

import dev.roster.console.layout.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the page of keys shows, as its address says it. The pages that change keys pass it on, and so lead back to the same place.
 *
 * @param prefix the directory at the top
 * @param open see {@link Branches}
 * @param q what keys or values contain
 * @param show {@code leased} for those with a lease
 * @param as {@code list} for keys without their directories
 */
record View(String ns, String tree, String prefix, String open, String q, String show, String as) {
    /** A longer address may not fit into the header of a redirect. */
    private static final int MAX_REDIRECT = 6_000;

    static View of(String ns, Map<String, String> query) {
        return new View(ns, query.getOrDefault("tree", Tree.OWN), query.getOrDefault("prefix", ""),
                query.getOrDefault("open", ""), query.getOrDefault("q", ""), query.getOrDefault("show", ""),
                query.getOrDefault("as", ""));
    }

    /** One directory of the way to another. */
    record Step(String name, Address address) {}

    /** The top of the tree, without filters. */
    public Address top() {
        return Address.of(ns, "keys").with("tree", tree.equals(Tree.OWN) ? null : tree);
    }

    public Address here() {
        return top().with("prefix", prefix).with("open", open).with("q", q).with("show", show).with("as", as);
    }

    /** Another page of keys, which knows the way back. */
    public Address page(String name) {
        return new Address(top().path() + "/" + name, here().query());
    }

    /** The tree that the editor writes: this one, or else Roster's own, to which keys are copied. */
    public String edited() {
        return tree.equals(Tree.CONSUL) ? tree : Tree.OWN;
    }

    /** Whether the editor can give a key a time to live. */
    public boolean offersTtl() {
        return edited().equals(Tree.OWN);
    }

    public boolean leased() {
        return show.equals("leased");
    }

    public boolean filtered() {
        return !q.isEmpty() || leased();
    }

    /** What a filter finds is a list: closed branches would hide it. */
    public boolean flat() {
        return filtered() || as.equals("list");
    }

    /** The last directories on the way to the prefix; the first stands for all before it. */
    public List<Step> way() {
        List<Step> way = new ArrayList<>();
        for (String path = prefix; !path.isEmpty();) {
            String parent = way.size() < Rows.MAX_DEPTH ? Tree.parentOf(path) : "";
            way.addFirst(new Step(path.substring(parent.length()), top().with("prefix", path)));
            path = parent;
        }
        return way;
    }

    /** Goes to a place of the edited tree from which a key can be seen, and chooses it if {@code chosen}. */
    String redirectTo(String key, boolean chosen) {
        Address top = tree.equals(edited()) ? top() : Address.of(ns, "keys");
        boolean inSight = tree.equals(edited()) && key.startsWith(prefix) && !key.equals(prefix);
        Address back = (inSight ? here() : top)
                .with("open", Branches.parse(open).opening(key)).with("key", chosen ? key : null);
        return "redirect:" + (back.toString().length() <= MAX_REDIRECT ? back : top);
    }
}
