package dev.roster.console.changes;

import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayActionRequest.Action;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClients;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.delivery.PropertyTable;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** A gray release: how it goes, and what moves or ends it. */
@Controller
@RequestMapping("/console/ns/{ns}/releases/{item}/{version}")
class ReleaseController {
    private static final String ITEM = "/namespaces/{namespace}/configs/{item}";
    static final String RELEASE = ITEM + "/gray-releases/{version}";

    /** The most clients that the API names. */
    private static final int MAX_CLIENTS = 1000;

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String item, @PathVariable long version,
            @RequestParam(name = "do", defaultValue = "") String step, Rights rights, Api api, Model model) {
        GrayRelease release = api.ask(ApiCall.get(RELEASE, ns, item, version), GrayRelease.class);
        ReleaseView view = new ReleaseView(release);
        if (view.active()) {
            ConfigAdoption adoption = api.ask(ApiCall.get(ITEM + "/adoption", ns, item), ConfigAdoption.class);
            ItemClients clients = api.ask(ApiCall.get(ITEM + "/clients", ns, item).query("limit", MAX_CLIENTS),
                    ItemClients.class);
            model.addAttribute("clients", adoption.clients());
            model.addAttribute("cohorts", Cohort.of(release, adoption, clients.named()));
            model.addAttribute("properties", PropertyTable.of(clients, Set.of(version)));
        }
        Documents documents = new Documents(ns, api);
        model.addAttribute("diff", documents.version(item, release.baseVersion())
                .flatMap(
                        before -> documents.version(item, version).map(after -> DiffView.between(before, after, false)))
                .orElse(null));
        model.addAttribute("others", api.list(ApiCall.get(ITEM + "/gray-releases", ns, item), GrayRelease.class).items()
                .stream().filter(other -> other.version() != version).toList());
        boolean acts = view.active() && rights.may(Permission.EDIT_ITEMS, ns, item);
        model.addAttribute("release", release).addAttribute("view", view).addAttribute("acts", acts);
        model.addAttribute("question", acts && Set.of("promote", "abort").contains(step) ? step : null);
        return "console/changes/release";
    }

    @PostMapping
    String act(@PathVariable String ns, @PathVariable String item, @PathVariable long version,
            @RequestParam(name = "do") String step, @RequestParam long number,
            @RequestParam(defaultValue = "") String comment, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        Action action = Stream.of(Action.values()).filter(each -> each.name().toLowerCase(Locale.ROOT).equals(step))
                .findFirst().orElse(null);
        try {
            // Whoever wants to stop it wants that all the more if it has made a step since they looked.
            long seen = action == Action.ABORT || action == Action.PAUSE
                    ? api.ask(ApiCall.get(RELEASE, ns, item, version), GrayRelease.class).number()
                    : number;
            api.tell(ApiCall.post(RELEASE + "/actions", ns, item, version).replacing(seen)
                    .body(new GrayActionRequest(action, Forms.textOrNull(comment))));
            Flash.done(redirect, "release." + step + ".done");
            return "redirect:/console/ns/{ns}/releases/{item}/{version}";
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            model.addAttribute("seen", number).addAttribute("comment", comment);
            return show(ns, item, version, step, rights, api, model);
        }
    }
}
