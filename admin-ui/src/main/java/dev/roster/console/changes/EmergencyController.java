package dev.roster.console.changes;

import dev.roster.api.config.EmergencyPublication;
import dev.roster.api.config.ReviewRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What was published without review and waits for somebody who looks at it. */
@Controller
@RequestMapping("/console/ns/{ns}/emergencies")
class EmergencyController {
    private static final int CARDS = 50;

    private static Optional<DiffView> difference(EmergencyPublication one, Documents documents) {
        return documents.liveAt(one.name(), one.version() - 1).flatMap(
                before -> documents.liveAt(one.name(), one.version())
                        .map(after -> DiffView.between(before, after, false)));
    }

    /** The first of a page comes with what it changed. */
    @GetMapping
    String list(@PathVariable String ns, @RequestParam(defaultValue = "0") int from, Api api, Model model) {
        Slice<EmergencyPublication> waiting = Slice.of(
                api.list(ApiCall.get("/namespaces/{namespace}/emergency-publications", ns), EmergencyPublication.class)
                        .items(),
                from, CARDS);
        model.addAttribute("waiting", waiting);
        if (waiting.total() > 0) {
            model.addAttribute("diff", difference(waiting.items().getFirst(), new Documents(ns, api)).orElse(null));
        }
        return "console/changes/emergencies";
    }

    @PostMapping
    String review(@PathVariable String ns, @RequestParam String item, @RequestParam long version,
            @RequestParam(defaultValue = "") String comment, Api api, RedirectAttributes redirect) {
        if (!item.matches(Documents.NAME)) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
        }
        api.find(ApiCall.post("/namespaces/{namespace}/configs/{item}/versions/{version}/review", ns, item, version)
                .body(new ReviewRequest(Forms.textOrNull(comment))), EmergencyPublication.class, "conflict")
                .ifPresentOrElse(_ -> Flash.done(redirect, "emergencies.done", Long.toString(version), item),
                        () -> Flash.problem(redirect, "emergencies.reviewed"));
        return "redirect:/console/ns/{ns}/emergencies";
    }
}
