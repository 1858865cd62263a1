package dev.roster.console.activity;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.PreviewedChange;
import dev.roster.api.config.PublishedDraft;
import dev.roster.api.config.UndoRequest;
import dev.roster.api.config.UndoResult;
import dev.roster.api.overview.Overview;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Previews and undoes a version, a change set, or everything since a time. */
@Controller
@RequestMapping("/console/ns/{ns}/undo")
class UndoPageController {
    private static final int MAX_DIFFERENCES = 20;
    private static final int MAX_RELEASES = 200;

    private final ActivityRows rows;
    private final Moments moments;

    UndoPageController(ActivityRows rows, Moments moments) {
        this.rows = rows;
        this.moments = moments;
    }

    /** @param diff null if the flags say it all, or if there are too many items */
    record ItemView(String title, boolean deleted, List<ActivityRow.Line> flags, @Nullable DiffView diff) {}

    @GetMapping
    String preview(@PathVariable String ns, @ModelAttribute("form") UndoForm form, WayBack back, Rights rights, Api api,
            Model model,
            HttpServletResponse response) {
        model.addAttribute("here", form.address(ns).with("returnTo", back.page()))
                .addAttribute("byTime", form.isByTime())
                .addAttribute("back", Objects.requireNonNullElse(back.page(), form.home(ns).toString()));
        model.addAttribute("subject",
                rows.title(
                        Objects.requireNonNullElse(form.item(), Objects.toString(Forms.textOrNull(form.from()), ns))));
        if (form.isByTime() && moments.parse(form.at()).isEmpty()) {
            return "console/activity/undo";
        }
        List<RefusedException> refusals = new ArrayList<>();
        Optional<UndoResult> regular = attempt(api, ns, form, true, null, refusals);
        Optional<UndoResult> urgent = regular.map(UndoResult::review).orElse(true)
                && rights.maySome(Permission.UNDO_IN_EMERGENCY, ns)
                        ? attempt(api, ns, form, true, "Preview", refusals)
                        : Optional.empty();
        model.addAttribute("regular", regular.orElse(null)).addAttribute("urgent", urgent.isPresent());
        urgent.or(() -> regular).ifPresentOrElse(result -> describe(api, ns, result, model),
                () -> Forms.showRefusal(refusals.getLast(), model, response));
        Long set = form.changeSet();
        if (set != null && (regular.isPresent() || urgent.isPresent())) {
            model.addAttribute("parts", parts(api, ns, set, rights));
        }
        if (regular.isPresent() && !refusals.isEmpty()) {
            model.addAttribute("notUrgent", refusals.getLast().problem().detail());
        }
        return "console/activity/undo";
    }

    @PostMapping
    String undo(@PathVariable String ns, @ModelAttribute("form") UndoForm form,
            @RequestParam(defaultValue = "false") boolean now, @RequestParam(defaultValue = "0") int failing,
            WayBack back,
            Rights rights,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        List<RefusedException> refusals = new ArrayList<>();
        String emergency = now ? Objects.toString(form.reason(), "").strip() : null;
        Optional<UndoResult> previewed = attempt(api, ns, form, true, emergency, refusals);
        if (previewed
                .filter(one -> !one.review() && !new Impact(one.rejections(), List.of(), true).allows(form.accept()))
                .isPresent()) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            return preview(ns, form, back, rights, api, model.addAttribute("unconfirmed", true), response);
        }
        UndoResult result = previewed.flatMap(_ -> attempt(api, ns, form, false, emergency, refusals)).orElse(null);
        if (result == null) {
            Forms.showRefusal(refusals.getLast(), model, response);
            return preview(ns, form, back, rights, api, model, response);
        }
        if (result.changeSet() != null) {
            Flash.done(redirect, "revert.in-review");
            return "redirect:" + Address.of(ns, "changes", result.changeSet().toString());
        }
        String done = now ? "revert.done.urgent" : "revert.done";
        Flash.done(redirect, result.changes().isEmpty() ? "revert.nothing" : done, failing);
        return back.or(form.home(ns).toString());
    }

    /** Returns the versions of a change set that the user may undo one by one; none unless several are left. */
    private static List<PublishedDraft> parts(Api api, String ns, long set, Rights rights) {
        List<PublishedDraft> left = api
                .ask(ApiCall.get("/namespaces/{namespace}/change-sets/{id}", ns, set), ChangeSet.class).published()
                .stream().filter(one -> one.undo() == null).toList();
        return left.stream().filter(one -> left.size() > 1 && rights.mayUndo(ns, one.name())).toList();
    }

    private Optional<UndoResult> attempt(Api api, String ns, UndoForm form, boolean preview, @Nullable String emergency,
            List<RefusedException> refusals) {
        try {
            return Optional.of(api.ask(ApiCall.post("/namespaces/{namespace}/config-undos", ns)
                    .body(form.request(moments.parse(form.at()).orElse(null), preview, emergency)), UndoResult.class));
        } catch (RefusedException e) {
            if (e.status() == HttpServletResponse.SC_UNAUTHORIZED) {
                throw e;
            }
            refusals.add(e);
            return Optional.empty();
        }
    }

    private void describe(Api api, String ns, UndoResult result, Model model) {
        Overview overview = api.ask(ApiCall.get("/namespaces/{namespace}/overview", ns).query("limit", MAX_RELEASES),
                Overview.class);
        model.addAttribute("result", result).addAttribute("items", views(result))
                .addAttribute("failing", overview.counts().failingServices());
        model.addAttribute("impact", Impact.of(api, ns, result.rejections(), result.changes().stream()
                .filter(one -> !one.deleted()).map(one -> new Impact.Document(one.name(), null, one.after()))
                .toList()));
        // An undo acts at once, and so ends what the default plan is rolling out for the same items.
        model.addAttribute("aborted", overview.grayReleases().stream()
                .filter(release -> result.changes().stream().anyMatch(change -> change.name().equals(release.name())))
                .toList());
        model.addAttribute("pending", api
                .all(ApiCall.get("/namespaces/{namespace}/change-sets", ns).query("pending", true),
                        ChangeSetSummary.class)
                .filter(set -> result.changes().stream()
                        .anyMatch(change -> set.items() != null && set.items().contains(change.name())))
                .toList());
        Map<String, Long> others = result.companions();
        if (others != null) {
            model.addAttribute("companions",
                    others.keySet().stream().map(rows::title).collect(Collectors.joining(", ")));
            model.addAttribute("also", others.size() >= UndoRequest.MAX_VERSIONS
                    ? null
                    : others.entrySet().stream().map(one -> one.getKey() + ':' + one.getValue())
                            .collect(Collectors.joining(",")));
        }
    }

    private List<ItemView> views(UndoResult result) {
        List<ItemView> views = new ArrayList<>();
        for (PreviewedChange change : result.changes()) {
            boolean shown = views.size() < MAX_DIFFERENCES && (change.before() != null || change.after() != null);
            List<ActivityRow.Line> flags = shown && change.name().startsWith("roster.flags.")
                    ? rows.ofFlags("revert.flag.", change.before(), change.after())
                    : List.of();
            views.add(new ItemView(rows.title(change.name()), change.deleted(), flags, shown && flags.isEmpty()
                    ? DiffView.between(Objects.toString(change.before(), ""), Objects.toString(change.after(), ""),
                            false)
                    : null));
        }
        return views;
    }
}
