package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSet.Status;
import dev.roster.api.config.ChangeSetRequest;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.overview.Overview;
import dev.roster.api.rollout.RolloutList;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists the changes of a namespace, those that need somebody first, and begins change sets. */
@Controller
@RequestMapping("/console/ns/{ns}/changes")
class ChangesController {
    private static final int NAMES = 3;
    private static final long ENDED_ROLLOUTS = 5;

    private static final List<Status> UNDER_WAY = List.of(Status.IN_REVIEW, Status.APPROVED, Status.REJECTED,
            Status.SCHEDULED, Status.OPEN);

    /** A change set in the list. */
    record Row(ChangeSetSummary set) {
        /** The first of its items. */
        public String names() {
            return items(set).stream().limit(NAMES).collect(Collectors.joining(", "));
        }

        public int unnamed() {
            return Math.max(0, items(set).size() - NAMES);
        }

        public String shape() {
            return switch (set.status()) {
                case IN_REVIEW, APPROVED -> "waiting";
                case REJECTED -> "warning";
                case SCHEDULED -> "moving";
                case OPEN -> "starting";
                case PUBLISHED -> "up";
                case ABANDONED -> "out";
            };
        }
    }

    @GetMapping
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String show,
            @RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "0") int from, Api api,
            Model model) {
        List<ChangeSetSummary> all = api
                .all(ApiCall.get("/namespaces/{namespace}/change-sets", ns), ChangeSetSummary.class).toList();
        String wanted = q.strip().toLowerCase(Locale.ROOT);
        List<ChangeSetSummary> found = all.stream()
                .filter(set -> (set.id() + " " + set.title() + " " + set.author() + " " + String.join(" ", items(set)))
                        .toLowerCase(Locale.ROOT)
                        .contains(wanted))
                .toList();
        List<ChangeSetSummary> underWay = found.stream().filter(set -> UNDER_WAY.contains(set.status()))
                .sorted(Comparator.comparingInt(set -> set.failure() != null ? -1 : UNDER_WAY.indexOf(set.status())))
                .toList();
        List<ChangeSetSummary> finished = found.stream().filter(set -> !UNDER_WAY.contains(set.status())).toList();
        boolean past = show.equals("finished");
        model.addAttribute("rows",
                Slice.of((past ? finished : underWay).stream().map(Row::new).toList(), from, Slice.ROWS));
        model.addAttribute("past", past).addAttribute("q", q.strip());
        model.addAttribute("underWay", underWay.size()).addAttribute("finished", finished.size());
        model.addAttribute("inReview", all.stream().filter(set -> set.status() == Status.IN_REVIEW).count());
        model.addAttribute("approved", all.stream().filter(set -> set.status() == Status.APPROVED).count());
        model.addAttribute("failed", all.stream().filter(set -> set.failure() != null).count());
        Overview overview = api.ask(ApiCall.get("/namespaces/{namespace}/overview", ns).query("limit", 0),
                Overview.class);
        RolloutList rollouts = api.ask(ApiCall.get("/namespaces/{namespace}/rollouts", ns).query("limit", Slice.ROWS),
                RolloutList.class);
        model.addAttribute("rollouts", rollouts.items().stream().limit(rollouts.active() + ENDED_ROLLOUTS).toList());
        model.addAttribute("active", rollouts.active());
        model.addAttribute("unreviewed", overview.counts().emergencies());
        model.addAttribute("rules", Progress.rules(ns, api));
        return "console/changes/list";
    }

    @PostMapping
    String create(@PathVariable String ns, @RequestParam(defaultValue = "") String title,
            @RequestParam(defaultValue = "") String description, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            redirect.addAttribute("id", api.ask(ApiCall.post("/namespaces/{namespace}/change-sets", ns)
                    .body(new ChangeSetRequest(title.strip(), Forms.textOrNull(description))), ChangeSet.class).id());
            return "redirect:/console/ns/{ns}/changes/{id}";
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            model.addAttribute("typed", new ChangeSetRequest(title, description));
            return list(ns, "", "", 0, api, model);
        }
    }

    private static List<String> items(ChangeSetSummary set) {
        return Objects.requireNonNullElse(set.items(), List.of());
    }
}
