package dev.roster.console.keys;

import dev.roster.api.kv.KeyEntry;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.problems.NoSuchPageException;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Deletes a key, or without one all below the prefix. What was written after the preview is not deleted unseen. */
@Controller
@RequestMapping("/console/ns/{ns}/keys/delete")
class KeyDeletionController {
    private static final int NAMED_KEYS = 10;
    private static final int VALUE_BYTES = 1024;

    /**
     * What would be deleted.
     *
     * @param named the first of them
     * @param seen the revision after which none of them was written
     */
    record Preview(List<KeyEntry> named, long count, long seen) {}

    @GetMapping
    String preview(@PathVariable String ns, @RequestParam Map<String, String> query,
            @RequestParam(defaultValue = "") String key, Rights rights, Api api, Model model,
            RedirectAttributes redirect) {
        View view = View.of(ns, query);
        String path = path(view, key);
        rights.require(Permission.WRITE_KEYS, ns, Tree.unescaped(path));
        Tree tree = new Tree(api, ns, view.edited());
        Optional<Preview> preview = key.isEmpty()
                ? Optional.of(tree.list(tree.below(path, NAMED_KEYS).query("count", true)))
                        .filter(found -> !found.items().isEmpty())
                        .map(found -> new Preview(found.items(), Objects.requireNonNull(found.count()),
                                found.revision()))
                : tree.find(tree.key(key, null).query("valueBytes", VALUE_BYTES))
                        .map(entry -> new Preview(List.of(entry), 1, entry.modRevision()));
        if (preview.isEmpty()) {
            Flash.problem(redirect, "kv.delete.gone");
            return view.redirectTo(path, false);
        }
        model.addAttribute("view", view).addAttribute("key", key).addAttribute("preview", preview.get());
        return "console/keys/delete";
    }

    @PostMapping
    String delete(@PathVariable String ns, @RequestParam Map<String, String> fields,
            @RequestParam(defaultValue = "") String key, @RequestParam long seen, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        View view = View.of(ns, fields);
        String path = path(view, key);
        Tree tree = new Tree(api, ns, view.edited());
        try {
            if (key.isEmpty()) {
                Flash.done(redirect, "kv.deleted", tree.deleteBelow(path, seen));
            } else {
                tree.delete(key, seen);
                Flash.done(redirect, "kv.deleted", 1);
            }
            return view.redirectTo(path, !key.isEmpty());
        } catch (RefusedException e) {
            if (!e.is("key-mismatch") && !e.is("key-not-found")) {
                throw e;
            }
            response.setStatus(409);
            model.addAttribute("changed", true);
            return preview(ns, fields, key, rights, api, model, redirect);
        }
    }

    /** No page deletes a whole tree, or anything of one that only its clients change. */
    private static String path(View view, String key) {
        String path = key.isEmpty() ? view.prefix() : key;
        if (path.isEmpty() || !view.tree().equals(view.edited())) {
            throw new NoSuchPageException();
        }
        return path;
    }
}
