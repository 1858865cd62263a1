package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetRequest;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigItem;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
            Occurrences found = Occurrences.find(ns, wish, rights, api);
            model.addAttribute("found", found).addAttribute("impact",
                    wish.changes() ? impact(ns, found, api) : Impact.NONE);
        }
        return "console/changes/replace";
    }

    private static Impact impact(String ns, Occurrences found, Api api) {
        return Impact.of(api, ns, found.items().stream().filter(Occurrences.Item::editable)
                .map(item -> new Impact.Document(item.name(), null, () -> Optional.of(item.edited().content())))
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
        if (!replacement.valid() || items.size() > Occurrences.MAX_ITEMS) {
            return List.of();
        }
        Map<String, ConfigChangeRequest> drafts = new TreeMap<>();
        long bytes = 0;
        for (Matcher chosen : items.stream().map(CHOSEN::matcher).filter(Matcher::matches).toList()) {
            ConfigItem item = api.ask(ApiCall.get("/namespaces/{namespace}/configs/{item}/versions/{version}", ns,
                    chosen.group(1), chosen.group(2)).query("secrets", "cipher"), ConfigItem.class);
            String content = replacement.in(item, ns, api).content();
            bytes += Occurrences.bytes(content);
            if (bytes > Occurrences.MAX_BYTES) {
                return List.of();
            }
            drafts.put(item.name(),
                    new ConfigChangeRequest(item.name(), ConfigChangeRequest.Action.PUBLISH, item.version(),
                            item.format(),
                            content, null, null));
        }
        return List.copyOf(drafts.values());
    }

    private static @Nullable String refused(List<ConfigChangeRequest> drafts, RefusedException e) {
        return IntStream.range(0, drafts.size())
                .filter(i -> e.problem().violations().stream()
                        .anyMatch(one -> one.field().startsWith("changes[" + i + "]")))
                .mapToObj(i -> drafts.get(i).name()).findFirst().orElse(null);
    }
}
