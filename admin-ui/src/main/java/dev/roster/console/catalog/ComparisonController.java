package dev.roster.console.catalog;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.EnvironmentSpecificRequest;
import dev.roster.api.config.GitProposal;
import dev.roster.api.config.GitStatus;
import dev.roster.api.config.PromotableProperty;
import dev.roster.api.config.PromotedProperty;
import dev.roster.api.config.PromotionDraft;
import dev.roster.api.config.PromotionObstacle;
import dev.roster.api.config.PromotionResult;
import dev.roster.api.config.PropertyMark;
import dev.roster.api.config.PublishRules;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Shell;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

/** Compares two environments, and promotes selected differences from the first to the second. */
@Controller
@RequestMapping("/console/ns/{ns}/compare")
class ComparisonController {

    /** @param text the key of a message that takes the target namespace */
    record Note(String name, String text) {}

    /** A draft of the preview with its difference by lines. */
    record DraftView(PromotionDraft draft, DiffView diff) {
        static DraftView of(PromotionDraft draft) {
            return new DraftView(draft, DiffView.between(Objects.requireNonNullElse(draft.before(), ""),
                    Objects.requireNonNullElse(draft.after(), ""), false));
        }

        /** Returns what the lines do not show: properties that are kept, and secrets that change behind their mask. */
        public List<Note> notes() {
            return draft.properties().stream()
                    .flatMap(one -> note(one).map(text -> new Note(one.name(), text)).stream()).toList();
        }

        private static Optional<String> note(PromotedProperty property) {
            if (property.kept() == PromotionObstacle.SECRET && property.before() == null) {
                return Optional.of("promote.left-out");
            }
            return property.kept() == null
                    ? ComparisonPage.secretNote(property.before(), property.after())
                    : Optional.of("promote.kept." + property.kept().name());
        }
    }

    @GetMapping
    String show(@PathVariable String ns, @ModelAttribute(name = "shell", binding = false) Shell shell, Api api,
            Model model, HttpServletRequest request, HttpServletResponse response) {
        return ComparisonPage.show(ns, PromotionForm.of(ns, request), shell, api, model, response);
    }

    /**
     * Shows the preview, or creates the change set or branch once it has a title.
     *
     * @param all whether to take all properties without an obstacle that the filter shows, on all its pages
     */
    @PostMapping("/promotion")
    String promote(@PathVariable String ns, @RequestParam String to, @RequestParam long revision,
            @RequestParam(defaultValue = "false") boolean all, @RequestParam(required = false) @Nullable String title,
            @RequestParam(required = false) @Nullable String branch,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Api api, Model model,
            HttpServletRequest request, HttpServletResponse response, RedirectAttributes redirect) {
        PromotionForm form = PromotionForm.of(ns, request);
        if (!all && form.properties().isEmpty() && form.items().isEmpty()) {
            response.setStatus(HttpStatus.BAD_REQUEST.value());
            model.addAttribute("unselected", true);
            return ComparisonPage.show(ns, form, shell, api, model, response);
        }
        try {
            Sides sides = Sides.of(api, ns, form.here().with("to", to));
            List<String> properties = all
                    ? ComparisonPage.shown(sides.compare(api), form.here().value("show")).stream()
                            .filter(one -> one.obstacle() == null).map(PromotableProperty::name).toList()
                    : form.properties();
            PromotionResult result = sides.promote(api, revision, properties, form.items(), title, branch);
            GitProposal pushed = result.git();
            if (pushed != null) {
                if (pushed.neededSecrets().isEmpty()) {
                    Flash.done(redirect, "promote.pushed", String.valueOf(branch), pushed.base());
                } else {
                    Flash.problem(redirect, "promote.pushed.secrets", String.valueOf(branch), pushed.base(),
                            String.join("; ", pushed.neededSecrets()));
                }
                return "redirect:" + form.here();
            }
            ChangeSet set = result.changeSet();
            if (set != null) {
                Flash.done(redirect,
                        set.status() == ChangeSet.Status.IN_REVIEW ? "promote.in-review" : "promote.drafted",
                        set.namespace());
                return "redirect:" + Address.of(set.namespace(), "changes", Long.toString(set.id()));
            }
            model.addAttribute("sides", sides).addAttribute("form", form).addAttribute("revision", revision);
            model.addAttribute("all", all).addAttribute("deletions", result.deletions());
            model.addAttribute("impact", Impact.of(api, to, result.rejections(), result.drafts().stream()
                    .filter(draft -> draft.before() != null && draft.after() != null)
                    .map(draft -> new Impact.Document(draft.item(), null, draft.after())).toList()));
            model.addAttribute("drafts", result.drafts().stream().map(DraftView::of).toList());
            model.addAttribute("rules",
                    api.ask(ApiCall.get("/namespaces/{namespace}/publish-rules", to), PublishRules.class));
            model.addAttribute("git", api.find(ApiCall.get("/namespaces/{namespace}/git", to), GitStatus.class,
                    "git-source-not-found").filter(git -> git.edits() == GitStatus.Edits.REFUSE).orElse(null));
            return "console/catalog/promotion";
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            model.addAttribute("outdated", e.is("conflict")
                    && e.problem().violations().stream().anyMatch(one -> one.field().equals("revision")));
            return ComparisonPage.show(ns, form, shell, api, model, response);
        }
    }

    /** Marks a property as environment-specific, or removes the marks that cover it. */
    @PostMapping("/marks")
    String mark(@PathVariable String ns, @RequestParam String to, @RequestParam(defaultValue = "") String mark,
            @RequestParam(defaultValue = "") String unmark,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Api api, Model model,
            HttpServletRequest request, HttpServletResponse response, RedirectAttributes redirect) {
        PromotionForm form = PromotionForm.of(ns, request);
        String name = mark.isEmpty() ? unmark : mark;
        try {
            Sides sides = Sides.of(api, ns, form.here().with("to", to));
            List<PropertyMark> marks = sides.compare(api).properties().stream().filter(one -> one.name().equals(name))
                    .findFirst()
                    .map(one -> mark.isEmpty() ? one.marks() : ComparisonPage.newMarks(sides, one, shell.rights()))
                    .orElse(List.of());
            for (PropertyMark one : marks) {
                List<String> names = List.of(one.name());
                api.tell(ApiCall
                        .post("/namespaces/{namespace}/configs/{item}/environment-specific", one.namespace(),
                                one.item())
                        .body(mark.isEmpty()
                                ? new EnvironmentSpecificRequest(null, names)
                                : new EnvironmentSpecificRequest(names, null)));
            }
            if (marks.isEmpty()) {
                Flash.problem(redirect, "promote.mark.unchanged", name);
            } else {
                Flash.done(redirect, mark.isEmpty() ? "promote.unmarked" : "promote.marked", marks.getFirst().name());
            }
            return "redirect:" + form.back();
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return ComparisonPage.show(ns, form, shell, api, model, response);
        }
    }
}
