package dev.roster.console.routing;

import dev.roster.console.editor.FormTarget;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import dev.roster.internal.routing.RoutingDocument;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Adds, changes and removes one routing rule. {@code rule} is its number, 0 for a new one. */
@Controller
@RequestMapping("/console/ns/{ns}/services/{service}/routing/rule")
class RuleController {
    private final FormTarget.Factory targets;

    RuleController(FormTarget.Factory targets) {
        this.targets = targets;
    }

    @GetMapping
    ModelAndView show(@PathVariable String ns, @PathVariable String service,
            @RequestParam(defaultValue = "0") int rule, Rights rights, Api api, RedirectAttributes redirect) {
        RoutingEdit edit = new RoutingEdit(ns, service, targets, rights, api, redirect);
        return find(edit.document(), rule).map(form -> page(edit, rule, form))
                .orElseGet(() -> edit.leave("routing.text-only"));
    }

    @PostMapping
    ModelAndView save(@PathVariable String ns, @PathVariable String service, @RequestParam int rule,
            @RequestParam Map<String, String> sent, Rights rights, Api api, RedirectAttributes redirect) {
        RoutingEdit edit = new RoutingEdit(ns, service, targets, rights, api, redirect);
        RoutingDocument document = edit.document();
        RuleForm form = new RuleForm(new Fields(sent));
        if (rule != 0 && edit.isOutdated(form.fields())) {
            // The number may belong to another rule by now.
            return edit.leave("routing.flaw.outdated");
        }
        if (document == null || find(document, rule).isEmpty()) {
            return edit.leave("routing.text-only");
        }
        ModelAndView page = page(edit, rule, form);
        if (rule == 0) {
            return edit.save(page, form.fields(), () -> document.withNewRule(form.rule()), "routing.summary.add", "");
        }
        boolean remove = sent.containsKey("remove");
        return edit.save(page, form.fields(), () -> document.withRule(rule - 1, remove ? null : form.rule()),
                remove ? "routing.summary.remove" : "routing.summary.change", Integer.toString(rule));
    }

    private static Optional<RuleForm> find(@Nullable RoutingDocument document, int rule) {
        if (document == null || rule < 0 || rule > document.rules().rules().size()) {
            return Optional.empty();
        }
        return rule == 0
                ? Optional.of(new RuleForm(new Fields(Map.of())))
                : RuleForm.of(document.rules().rules().get(rule - 1));
    }

    private static ModelAndView page(RoutingEdit edit, int rule, RuleForm form) {
        return edit.page("console/routing/rule", form.fields()).addObject("rule", rule).addObject("rows",
                form.rows(edit.versions().stream().map(RoutingEdit.Version::name).toList()));
    }
}
