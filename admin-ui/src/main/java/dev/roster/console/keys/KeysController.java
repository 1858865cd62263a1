package dev.roster.console.keys;

import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import dev.roster.console.problems.NoSuchPageException;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** What is below a path, with one key beside it. */
@Controller
@RequestMapping("/console/ns/{ns}/keys")
class KeysController {

    @GetMapping
    String show(@PathVariable String ns, @RequestParam Map<String, String> query,
            @RequestParam(defaultValue = "") String key, @RequestParam(required = false) @Nullable Long revision,
            Rights rights, Api api, Model model, HttpServletResponse response) {
        rights.require(Permission.READ_KEYS, ns, "");
        List<KeyTreeSummary> trees = api.ask(ApiCall.get("/namespaces/{ns}/key-trees", ns), KeyTrees.class).trees();
        View view = View.of(ns, query.isEmpty() ? Map.of("tree", firstInUse(trees)) : query);
        KeyTreeSummary summary = trees.stream().filter(one -> one.name().equals(view.tree())).findFirst()
                .orElseThrow(NoSuchPageException::new);
        Tree tree = new Tree(api, ns, view.tree());
        ApiCall call = tree.below(view.prefix(), Slice.ROWS).query("delimiter", view.flat() ? null : "/")
                .query("contains", view.q().isEmpty() ? null : view.q()).query("leased", view.leased() ? true : null)
                .query("count", !view.prefix().isEmpty());
        String cursor = query.get("cursor");
        Optional<KeyListing> later = Optional.ofNullable(cursor)
                .flatMap(at -> api.find(call.query("cursor", at), KeyListing.class, "revision-compacted"));
        KeyListing listing = later.orElseGet(() -> tree.list(call));
        Address here = view.here().with("cursor", later.isPresent() ? cursor : null).with("key", key).with("revision",
                revision);
        model.addAttribute("view", view).addAttribute("here", here).addAttribute("trees", trees)
                .addAttribute("summary", summary).addAttribute("listing", listing).addAttribute("key", key)
                .addAttribute("rows", Rows.of(tree, view, here, listing)).addAttribute("first", later.isEmpty())
                .addAttribute("restarted", cursor != null && later.isEmpty())
                .addAttribute("creates", rights.maySome(Permission.WRITE_KEYS, ns))
                .addAttribute("clears",
                        summary.writable() && rights.mayAll(Permission.WRITE_KEYS, ns, Tree.unescaped(view.prefix())));
        if (!key.isEmpty()) {
            try {
                choose(tree, key, revision,
                        summary.writable() && rights.may(Permission.WRITE_KEYS, ns, Tree.unescaped(key)), model);
                model.addAttribute("history", tree.history(key, query.get("older")));
            } catch (RefusedException e) {
                Forms.showRefusal(e, model, response);
            }
        }
        return "console/keys/keys";
    }

    /** A team that has only keys of Consul would else create new ones where its applications do not look. */
    static String firstInUse(List<KeyTreeSummary> trees) {
        return trees.stream().filter(tree -> tree.writable() && tree.count() > 0).map(KeyTreeSummary::name).findFirst()
                .orElse(Tree.OWN);
    }

    private static void choose(Tree tree, String key, @Nullable Long revision, boolean edits, Model model) {
        model.addAttribute("edits", edits).addAttribute("revision", revision);
        tree.find(tree.key(key, revision).query("valueBytes", Excerpt.MAX_BYTES)).ifPresent(entry -> {
            Excerpt excerpt = Excerpt.of(entry);
            model.addAttribute("entry", entry).addAttribute("excerpt", excerpt);
            if (revision == null) {
                Optional.ofNullable(entry.lease()).flatMap(tree::lease)
                        .ifPresent(lease -> model.addAttribute("lease", lease));
                KeyForm form = KeyForm.of(key, entry.bytes()).over(entry);
                if (edits && excerpt.whole() && form.spelling() != Spelling.BASE64) {
                    model.addAttribute("form", form);
                }
            }
        });
    }

    @GetMapping("/value")
    ResponseEntity<byte[]> download(@PathVariable String ns, @RequestParam(defaultValue = Tree.OWN) String tree,
            @RequestParam String key, @RequestParam(required = false) @Nullable Long revision, Api api) {
        KeyEntry entry = api.ask(new Tree(api, ns, tree).key(key, revision), KeyEntry.class);
        String name = key.substring(Tree.parentOf(key).length());
        return ResponseEntity.ok().contentType(MediaType.APPLICATION_OCTET_STREAM)
                .header(HttpHeaders.CONTENT_DISPOSITION, ContentDisposition.attachment()
                        .filename(name.matches("\\w[\\w.-]{0,99}") ? name : "value").build().toString())
                .body(entry.bytes());
    }
}
