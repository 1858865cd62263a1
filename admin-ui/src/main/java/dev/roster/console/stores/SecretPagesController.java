package dev.roster.console.stores;

import dev.roster.api.config.PublishRules;
import dev.roster.api.secrets.NamedSecret;
import dev.roster.api.secrets.SecretChangeRequest;
import dev.roster.api.secrets.SecretChangeRequest.Action;
import dev.roster.api.secrets.SecretChanged;
import dev.roster.api.secrets.SecretMoveRequest;
import dev.roster.api.secrets.SecretMoved;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import jakarta.servlet.http.HttpServletResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists and changes the secrets of Roster's own store. No page shows a value, not even one that was just typed. */
@Controller
@RequestMapping("/console/ns/{ns}/secrets")
class SecretPagesController {

    private static final String NAMESPACE = "/namespaces/{namespace}";
    private static final String BACK = "redirect:/console/ns/{ns}/secrets";

    /**
     * What the page asks about, and what its forms send apart from values.
     *
     * @param step {@code set}, {@code revert}, {@code delete} or {@code move}; null for a new secret
     * @param number that of the secret when the page was shown
     * @param sharedWith null unless the form has that field
     */
    record Typed(@Nullable String step, @Nullable String path, @Nullable Long number, @Nullable String sharedWith,
            @Nullable String comment, @Nullable String item, @Nullable String property,
            @Nullable Integer line, @Nullable String reference) {}

    @GetMapping
    String list(@PathVariable String ns, Typed typed, Api api, Model model) {
        List<NamedSecret> secrets = api.all(ApiCall.get(NAMESPACE + "/secrets", ns), NamedSecret.class).toList();
        model.addAttribute("secrets", secrets).addAttribute("typed", typed);
        model.addAttribute("chosen", secrets.stream().filter(one -> typed.step != null && one.path().equals(typed.path))
                .findFirst().orElse(null));
        model.addAttribute("review",
                api.ask(ApiCall.get(NAMESPACE + "/publish-rules", ns), PublishRules.class).reviewRequired());
        return "console/stores/secrets";
    }

    /** The fields come as {@code field0} and {@code value0} and so on. Those without a value stay as they are. */
    @PostMapping
    String change(@PathVariable String ns, Typed typed, @RequestParam Map<String, String> form, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; form.containsKey("field" + i); i++) {
            // A browser sends CR LF, and a line break after a single line is the Enter key.
            String value = form.getOrDefault("value" + i, "").replace("\r\n", "\n").replaceFirst("\\A(.*)\\n\\z", "$1");
            if (!value.isEmpty()) {
                values.put(form.getOrDefault("field" + i, "").strip(), value);
            }
        }
        Action action = "revert".equals(typed.step)
                ? Action.REVERT
                : "delete".equals(typed.step) ? Action.DELETE : Action.SET;
        String shared = typed.sharedWith;
        try {
            SecretChanged changed = api.ask(ApiCall.post(NAMESPACE + "/secret-changes", ns)
                    .body(new SecretChangeRequest(Forms.textOrNull(typed.path), action, values,
                            shared == null || shared.equals(form.get("wasSharedWith"))
                                    ? null
                                    : Stream.of(shared.split("[\\s,]+", -1)).filter(item -> !item.isEmpty()).toList(),
                            typed.number, Forms.textOrNull(typed.comment), null)),
                    SecretChanged.class);
            if (changed.changeSet() != null) {
                return inReview(changed.changeSet(), redirect);
            }
            Flash.done(redirect, "named.done." + action, changed.path(), changed.items().size());
            return BACK;
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return list(ns, typed, api, model);
        }
    }

    @PostMapping("/move")
    String move(@PathVariable String ns, Typed typed, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            SecretMoved moved = api
                    .ask(ApiCall.post(NAMESPACE + "/secret-moves", ns).body(new SecretMoveRequest(typed.item,
                            typed.property, typed.line, Forms.textOrNull(typed.reference), null)), SecretMoved.class);
            if (moved.changeSet() != null) {
                return inReview(moved.changeSet(), redirect);
            }
            Flash.done(redirect, "named.moved", String.valueOf(typed.property), moved.reference());
            return BACK;
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return list(ns, typed, api, model);
        }
    }

    private static String inReview(long changeSet, RedirectAttributes redirect) {
        Flash.done(redirect, "set.ask.done");
        return "redirect:/console/ns/{ns}/changes/" + changeSet;
    }
}
