package dev.roster.console.keys;

import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyWritten;
import dev.roster.api.kv.ValueText;
import dev.roster.api.security.Permission;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Writes a key, but never over a value that the user has not seen. A form that is refused comes back with all that was typed. */
@Controller
@RequestMapping("/console/ns/{ns}/keys/edit")
class KeyEditorController {

    /**
     * Begins a new key, or a new value.
     *
     * @param revision of the value to begin with, if that is not the present one
     * @param copy whether the key, which may be of any tree, only lends its value to a new one
     */
    @GetMapping
    String begin(@PathVariable String ns, @RequestParam Map<String, String> query,
            @RequestParam(defaultValue = "") String key, @RequestParam(required = false) @Nullable Long revision,
            @RequestParam(defaultValue = "false") boolean copy, Rights rights, Api api, Model model) {
        View view = View.of(ns, query);
        rights.require(Permission.WRITE_KEYS, ns, copy ? "" : Tree.unescaped(key));
        if (key.isEmpty()) {
            return page(view, KeyForm.of(view.prefix(), new byte[0]), null, model);
        }
        Tree tree = new Tree(api, ns, copy ? view.tree() : view.edited());
        KeyEntry present = copy ? null : tree.find(tree.key(key, null)).orElse(null);
        KeyEntry source = copy || revision != null ? api.ask(tree.key(key, revision), KeyEntry.class) : present;
        KeyForm form = KeyForm.of(key, source == null ? new byte[0] : source.bytes()).over(present);
        if (revision != null && present != null) {
            model.addAttribute("diff", difference(present, form));
        }
        return page(view, form, present, model);
    }

    @PostMapping
    String save(@PathVariable String ns, @RequestParam Map<String, String> fields, @RequestParam long seen,
            @RequestParam Spelling spelling, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        View view = View.of(ns, fields);
        KeyForm form = new KeyForm(fields.getOrDefault("key", ""), fields.getOrDefault("seenKey", ""), seen,
                fields.getOrDefault("content", ""), spelling, fields.getOrDefault("ttl", "").strip(),
                fields.containsKey("detach"));
        Tree tree = new Tree(api, ns, view.edited());
        model.addAttribute("returned", true);
        Optional<String> flaw = form.flaw();
        if (flaw.isPresent()) {
            response.setStatus(400);
            model.addAttribute("flaw", flaw.get());
            return again(tree, view, form, model);
        }
        try {
            KeyWritten written = tree.put(form);
            Flash.done(redirect, "kv.saved", written.version());
            return view.redirectTo(written.key(), true);
        } catch (RefusedException e) {
            if (e.is("key-mismatch") || e.is("key-not-found")) {
                response.setStatus(409);
                return conflict(tree, view, form, model);
            }
            Forms.showRefusal(e, model, response);
            return again(tree, view, form, model);
        }
    }

    private static String again(Tree tree, View view, KeyForm form, Model model) {
        return page(view, form, form.replaces() == 0 ? null : tree.find(tree.key(form.key(), null)).orElse(null),
                model);
    }

    private static String conflict(Tree tree, View view, KeyForm form, Model model) {
        KeyEntry present = tree.find(tree.key(form.key(), null)).orElse(null);
        if (present == null) {
            model.addAttribute("conflict", "deleted");
        } else {
            model.addAttribute("conflict", form.replaces() == 0 ? "exists" : "changed")
                    .addAttribute("diff", difference(present, form));
        }
        return page(view, form.over(present), present, model);
    }

    private static DiffView difference(KeyEntry present, KeyForm form) {
        byte[] wanted = form.value();
        Spelling common = present.value() != null && ValueText.of(wanted) != null ? Spelling.TEXT : Spelling.BASE64;
        return DiffView.between(common.write(present.bytes()), common.write(wanted), false);
    }

    private static String page(View view, KeyForm form, @Nullable KeyEntry present, Model model) {
        model.addAttribute("view", view).addAttribute("form", form).addAttribute("entry", present)
                .addAttribute("spellings", Spelling.values());
        return "console/keys/edit";
    }
}
