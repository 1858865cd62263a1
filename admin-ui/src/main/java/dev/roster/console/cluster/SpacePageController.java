package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.SpaceUse;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Shows what takes the space of the store. */
@Controller
class SpacePageController {

    private static final int ROWS = 10;

    record Table(String key, List<Row> rows) {}

    record Row(SpaceUse use, String size, String history, boolean purgeable) {}

    @GetMapping("/console/cluster/space")
    String show(@ModelAttribute("shell") Shell shell, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.READ_ALL);
        ClusterSpace space = api.ask(ApiCall.get("/cluster/space"), ClusterSpace.class);
        model.addAttribute("space", space).addAttribute("level",
                Level.of(space.bytes(), space.maxBytes(), Level::bytes));
        Predicate<SpaceUse> deleted = use -> use.namespace() != null
                && shell.environments().find(use.namespace()).isEmpty();
        long retained = space.namespaces().stream().filter(deleted).mapToLong(SpaceUse::bytes).sum();
        model.addAttribute("retained", retained == 0 ? null : Level.bytes(retained));
        model.addAttribute("tables", List.of(table("namespaces", space.namespaces(), deleted, rights),
                table("users", space.users(), deleted, rights),
                table("applications", space.applications(), deleted, rights)));
        return "console/cluster/space";
    }

    private static Table table(String key, List<SpaceUse> uses, Predicate<SpaceUse> deleted, Rights rights) {
        return new Table(key, uses.stream().filter(deleted.negate()).limit(ROWS).map(use -> {
            String namespace = use.namespace();
            boolean hasHistory = use.historyBytes() > 0;
            return new Row(use, Level.bytes(use.bytes()), hasHistory ? Level.bytes(use.historyBytes()) : "–",
                    hasHistory && namespace != null && rights.may(Permission.ADMINISTER, namespace));
        }).toList());
    }
}
