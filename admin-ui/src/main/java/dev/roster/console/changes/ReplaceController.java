package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetRequest;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ReplacementPreview;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Replaces a value in many items: shows where, and makes the drafts of one change set. Publishes nothing. */
@Controller
@RequestMapping("/console/ns/{ns}/replace")
class ReplaceController {
    /** An item and the version of it that the preview showed. */
    private static final Pattern CHOSEN = Pattern.compile("(" + Documents.NAME + ")@(\\d{1,18})");

    @GetMapping
    String preview(@PathVariable String ns, @ModelAttribute("wish") Replacement wish, Rights rights, Api api,
            Model model) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        model.addAttribute("changing", wish.changes());
        if (wish.valid()) {
            ReplacementPreview preview = wish.in(ns, null, api);
            Predicate<String> editable = item -> rights.may(Permission.EDIT_ITEMS, ns, item);
            model.addAttribute("found", Occurrences.of(preview, editable)).addAttribute("impact",
                    wish.changes() ? impact(ns, preview, editable, api) : Impact.NONE);
        }
        return "console/changes/replace";
    }

    private static Impact impact(String ns, ReplacementPreview preview, Predicate<String> editable, Api api) {
        return Impact.of(api, ns, preview.rejections().stream().filter(one -> editable.test(one.item())).toList(),
                preview.items().stream().filter(item -> item.mayNeedRestart() && editable.test(item.name()))
                        .map(item -> new Impact.Document(item.name(), item.format(), item.edited().content()))
                        .toList());
    }

    @PostMapping
    String draft(@PathVariable String ns, @ModelAttribute("wish") Replacement wish,
            @RequestParam(name = "item", defaultValue = "") List<String> items,
            @RequestParam(defaultValue = "") String title, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        List<ConfigChangeRequest> drafts = List.of();
        try {
            drafts = drafts(ns, wish, items, api);
            if (!drafts.isEmpty()) {
                redirect.addAttribute(
                        "id", api
                                .ask(ApiCall.post("/namespaces/{namespace}/change-sets", ns)
                                        .body(new ChangeSetRequest(title.strip(), null, drafts)), ChangeSet.class)
                                .id());
                Flash.done(redirect, "set.drafted.done", drafts.size());
                return "redirect:/console/ns/{ns}/changes/{id}";
            }
            response.setStatus(HttpStatus.BAD_REQUEST.value());
            model.addAttribute("flaw", items.isEmpty() ? "replace.none-chosen" : "replace.too-much");
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            model.addAttribute("refusedItem", refused(drafts, e));
        }
        model.addAttribute("chosen", items).addAttribute("typedTitle", title);
        return preview(ns, wish, rights, api, model);
    }

    /** None if they are more than a change set holds. An item that has changed since the preview gets a draft that says so. */
    private static List<ConfigChangeRequest> drafts(String ns, Replacement replacement, List<String> items, Api api) {
        Map<String, Long> versions = items.stream().map(CHOSEN::matcher).filter(Matcher::matches).collect(
                Collectors.toMap(chosen -> chosen.group(1), chosen -> Long.valueOf(chosen.group(2)),
                        (_, last) -> last));
        if (!replacement.valid() || versions.isEmpty()) {
            return List.of();
        }
        ReplacementPreview preview = replacement.in(ns, versions, api);
        return preview.next() != null
                ? List.of()
                : preview.items().stream().map(item -> new ConfigChangeRequest(item.name(),
                        ConfigChangeRequest.Action.PUBLISH, item.version(), item.format(), item.edited().content(),
                        null,
                        null)).toList();
    }

    private static @Nullable String refused(List<ConfigChangeRequest> drafts, RefusedException e) {
        return IntStream.range(0, drafts.size())
                .filter(i -> e.problem().violations().stream()
                        .anyMatch(one -> one.field().startsWith("changes[" + i + "]")))
                .mapToObj(i -> drafts.get(i).name()).findFirst().orElse(null);
    }
}
