package dev.roster.console.flags;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.editor.FormEdits;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Destination;
import dev.roster.console.session.Rights;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Switches a flag in one environment. */
@Controller
@RequestMapping("/console/ns/{ns}/flags/{set}/{key}")
class SwitchController {
    private final FormEdits edits;

    SwitchController(FormEdits edits) {
        this.edits = edits;
    }

    /**
     * The kill switch. It acts at once, unless it takes a review or a reason.
     *
     * @param back the page that has the switch, which may be of another environment
     */
    @PostMapping("/state")
    ModelAndView setState(@PathVariable String ns, @PathVariable("set") String name,
            @PathVariable("key") String segment, @RequestParam boolean enabled,
            @RequestParam(defaultValue = "") String back, @RequestParam Map<String, String> fields, Rights rights,
            Api api, RedirectAttributes redirect) {
        String key = FlagSet.fromSegment(segment);
        StoredSet set = StoredSet.read(api, ns, name);
        Switch here = Switch.of(set, key, rights);
        String reason = Forms.textOrNull(fields.get("reason"));
        Review review = new Review(edits, fields, rights, api, redirect);
        if (fields.containsKey("forAll")) {
            return turnOn(set, key, review);
        }
        if (fields.containsKey("compared") || (!enabled && reason == null && here.onCall() && !here.edits())) {
            return review(set, key, enabled, here, review);
        }
        try {
            api.tell(ApiCall.put("/namespaces/{namespace}/flag-sets/{set}/flags/{flag}/state", ns, name, segment)
                    .body(new FlagStateRequest(enabled, reason)));
        } catch (RefusedException e) {
            if (!e.is("review-required")) {
                throw e;
            }
            return review(set, key, enabled, here, review);
        }
        if (enabled && set.rollout().isPresent()) {
            Flash.done(redirect, "changes.staged");
            return new ModelAndView("redirect:" + set.page(key));
        }
        Flash.done(redirect, enabled ? "flags.enabled.done" : "flags.disabled.done", key, ns);
        return new ModelAndView("redirect:" + (Destination.checked(back).equals(back) ? back : set.page(key)));
    }

    /** Proposes to turn a flag on that is off for everyone, which enabling alone would not do. */
    private static ModelAndView turnOn(StoredSet set, String key, Review review) {
        OnOff names = OnOff.ifAlwaysOff(set.flag(key)).orElse(null);
        if (names == null) {
            Flash.problem(review.redirect(), "flags.flaw.changed", key);
            return new ModelAndView("redirect:" + set.page(key));
        }
        Map<String, @Nullable Object> definition = new LinkedHashMap<>(set.flag(key).definition());
        definition.put("state", "ENABLED");
        definition.put("defaultVariant", names.on());
        return review.proceed(set, key, set.with(definition, "flags", key),
                "Turn on flag " + key, set.page(key) + "/state");
    }

    private static ModelAndView review(StoredSet set, String key, boolean enabled, Switch here, Review review) {
        String text = set.with(enabled ? "ENABLED" : "DISABLED", "flags", set.flag(key).key(), "state");
        String action = set.page(key) + "/state";
        ModelAndView page = here.edits()
                ? review.proceed(set, key, text, (enabled ? "Enable flag " : "Disable flag ") + key, action)
                : Review.describe(new ModelAndView(Review.VIEW), set, text, action, set.page(key));
        return Review.VIEW.equals(page.getViewName())
                ? page.addObject("stillEnabled", !enabled && set.flag(key).enabled())
                        .addObject("kills", !enabled && here.onCall())
                : page;
    }
}
