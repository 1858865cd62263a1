package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetActionRequest;
import dev.roster.api.config.ChangeSetActionRequest.Action;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.secrets.NamedSecret;
import dev.roster.api.secrets.ProposedSecret;
import dev.roster.client.ApiCall;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.ConsoleUser;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** A change set: what it would change, and every step until it is published. Each step names the number that the user has seen. */
@Controller
@RequestMapping("/console/ns/{ns}/changes/{id}")
class ChangeSetController {
    private static final int MAX_RELEASE_LOOKUPS = 10;

    private static final String SET = "/namespaces/{namespace}/change-sets/{id}";

    private static final Map<String, Action> ACTIONS = Map.of("ask", Action.REQUEST_REVIEW, "approve", Action.APPROVE,
            "reject", Action.REJECT, "reopen", Action.REOPEN, "abandon", Action.ABANDON, "schedule", Action.SCHEDULE,
            "publish", Action.PUBLISH, "comment", Action.COMMENT, "part", Action.PUBLISH, "emergency", Action.PUBLISH);

    private final Moments moments;

    ChangeSetController(Moments moments) {
        this.moments = moments;
    }

    /** What the forms of the page have fields for. */
    record Typed(@Nullable String comment, @Nullable String at, @Nullable String emergency,
            @Nullable String accept, @Nullable Boolean gray) {}

    @GetMapping
    String show(@PathVariable String ns, @PathVariable long id,
            @RequestParam(name = "do", defaultValue = "") String step,
            @RequestParam(defaultValue = "") String item, @RequestParam(defaultValue = "0") int from, ConsoleUser user,
            Api api, Model model) {
        ChangeSet set = api.ask(ApiCall.get(SET, ns, id), ChangeSet.class);
        List<Draft> drafts = Draft.of(set, api);
        Slice<DraftView> views = DraftView.page(set, drafts, from, api);
        ProposedSecret secret = set.secret();
        boolean outdated = secret != null
                && api.all(ApiCall.get("/namespaces/{namespace}/secrets", ns), NamedSecret.class)
                        .anyMatch(one -> one.path().equals(secret.path()) && one.number() != secret.baseNumber());
        Progress progress = new Progress(set, Progress.rules(ns, api), drafts, outdated,
                views.items().stream().filter(view -> !view.check().publishable()).count(), user.name());
        model.addAttribute("set", set).addAttribute("progress", progress).addAttribute("views", views);
        model.addAttribute("question", progress.offers(step, item) ? step : null).addAttribute("item", item);
        model.addAttribute("impact", progress.finished() ? Impact.NONE : DraftView.impact(set, drafts, api));
        // Routing rules and some new items have no release. Those of one change end together, so one stands for all.
        List<GrayRelease> releases = set.published().stream().filter(_ -> set.drafts().isEmpty())
                .sorted(Comparator.comparing(one -> one.version() == 1))
                .limit(MAX_RELEASE_LOOKUPS)
                .flatMap(one -> api.find(ApiCall.get(ReleaseController.RELEASE, ns, one.name(), one.version()),
                        GrayRelease.class, "gray-release-not-found").stream())
                .toList();
        model.addAttribute("release", releases.isEmpty() ? null : releases.getFirst());
        model.addAttribute("nothingInEffect", releases.size() == set.published().size() && releases.stream().allMatch(
                one -> one.status() == GrayRelease.Status.ABORTED || one.status() == GrayRelease.Status.ROLLED_BACK));
        model.addAttribute("undone",
                !set.published().isEmpty() && set.published().stream().allMatch(one -> one.undo() != null));
        return "console/changes/set";
    }

    @PostMapping
    String act(@PathVariable String ns, @PathVariable long id, @RequestParam(name = "do") String step,
            @RequestParam long number, @RequestParam(defaultValue = "") String item, Typed typed, ConsoleUser user,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        ApiCall call = step.equals("remove") && item.matches(Documents.NAME)
                ? ApiCall.delete(SET + "/drafts/{item}", ns, id, item)
                : ApiCall.post(SET + "/actions", ns, id).body(request(step, item, typed));
        if (!isConfirmed(ns, id, step, item, typed, api)) {
            response.setStatus(HttpStatus.CONFLICT.value());
            model.addAttribute("unconfirmed", true);
            return show(ns, id, step, item, 0, user, api, model);
        }
        try {
            api.tell(call.replacing(number));
            Flash.done(redirect, "set." + step + ".done", item);
            return "redirect:/console/ns/{ns}/changes/{id}" + (step.equals("comment") ? "#comment" : "");
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            model.addAttribute("seen", step.equals("comment") ? null : number).addAttribute("untimely",
                    step.equals("schedule") && e.status() == 400);
            return show(ns, id, step, item, 0, user, api, model);
        }
    }

    /** An approval needs it too: with a requested time, it is the last step before publication. */
    private static boolean isConfirmed(String ns, long id, String step, String item, Typed typed, Api api) {
        if (!EnumSet.of(Action.PUBLISH, Action.SCHEDULE, Action.APPROVE).contains(ACTIONS.get(step))) {
            return true;
        }
        ChangeSet set = api.ask(ApiCall.get(SET, ns, id), ChangeSet.class);
        Impact impact = DraftView.impact(set, Draft.of(set, api), api);
        return impact.allows(typed.accept()) || (step.equals("part") && !impact.rejects(item));
    }

    private ChangeSetActionRequest request(String step, String item, Typed typed) {
        return new ChangeSetActionRequest(ACTIONS.get(step), Forms.textOrNull(typed.comment()),
                Optional.ofNullable(typed.at()).flatMap(moments::parse).orElse(null),
                step.equals("part") ? List.of(item) : null, typed.emergency(),
                step.equals("ask") ? Boolean.TRUE.equals(typed.gray()) : null);
    }
}
