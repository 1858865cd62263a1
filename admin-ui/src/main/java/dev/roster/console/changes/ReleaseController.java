package dev.roster.console.changes;

import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClients;
import dev.roster.client.ApiCall;
import dev.roster.console.delivery.PropertyTable;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import java.util.Set;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** A gray release: how it goes, and what comes next. */
@Controller
@RequestMapping("/console/ns/{ns}/releases/{item}/{version}")
class ReleaseController {
    private static final String ITEM = "/namespaces/{namespace}/configs/{item}";
    static final String RELEASE = ITEM + "/gray-releases/{version}";

    /** The most clients that the API names. */
    private static final int MAX_CLIENTS = 1000;

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String item, @PathVariable long version, Api api, Model model) {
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
        model.addAttribute("release", release).addAttribute("view", view);
        return "console/changes/release";
    }
}
