package dev.roster.console.access;

import dev.roster.api.config.DeniedItems;
import dev.roster.api.security.Application;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Permission;
import dev.roster.console.access.DeniedAccess.Item;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Gives the grants that {@link DeniedAccess} has offered. */
@Controller
class DeniedAccessController {
    private static final String SERVICE = "redirect:/console/ns/{ns}/services/{application}";

    /** Grants the items that the page has shown, not those that instances report by now. */
    @PostMapping("/console/ns/{ns}/applications/{application}/denied-items")
    String grant(@PathVariable String ns, @PathVariable String application, @RequestParam String items, Rights rights,
            Api api, RedirectAttributes redirect) {
        rights.require(Permission.ADMINISTER, ns);
        List<Item> wanted = DeniedItems.in(Map.of(DeniedItems.METADATA, items)).stream()
                .map(text -> Item.parse(text, ns)).toList();
        List<Application> all = DeniedAccess.applications(api, ns);
        if (wanted.isEmpty() || !wanted.stream().allMatch(item -> item.isLoadedBy(ns, application, all))) {
            Flash.problem(redirect, "denied.nothing");
            return SERVICE;
        }
        try {
            add(api, ns, "application:" + ns + ":" + application, wanted);
            Flash.done(redirect, "denied.done", application);
        } catch (RefusedException e) {
            if (!e.is("conflict") && !e.is("holder-not-found")) {
                throw e;
            }
            Flash.problem(redirect, "access.overtaken");
        }
        return SERVICE;
    }

    private static void add(Api api, String namespace, String holder, List<Item> items) {
        Held present = Held.find(api, namespace, holder);
        List<Grant> grants = present.grants();
        for (Item item : items) {
            grants = new Held(grants, present.revision()).with(item.grant());
        }
        if (!grants.equals(present.grants())) {
            Held.replace(api, namespace, holder, grants, present.revision());
        }
    }
}
