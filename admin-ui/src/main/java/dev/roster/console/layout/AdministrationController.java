package dev.roster.console.layout;

import dev.roster.api.cluster.AgentListing;
import dev.roster.api.cluster.ProtocolListing;
import dev.roster.api.federation.DataCenters;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.session.Rights;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Lists the pages of the administration that the user may see, without those of features that are not in use. */
@Controller
class AdministrationController {

    /** @param key the last part of its title's key */
    record Section(String key, List<String> areas, List<String> paths) {}

    @GetMapping("/console/ns/{ns}/administration")
    String list(@ModelAttribute("shell") Shell shell, Rights rights, Api api, Model model) {
        BiFunction<String, Set<Area>, Section> section = (key, all) -> {
            List<Area> shown = all.stream().filter(one -> one.isOffered(rights, shell.namespace()) && isInUse(one, api))
                    .toList();
            return new Section(key, shown.stream().map(Area::key).toList(),
                    shown.stream().map(one -> one.path(shell.namespace())).toList());
        };
        model.addAttribute("sections", List.of(section.apply("namespace", EnumSet.range(Area.RULES, Area.APPLICATIONS)),
                section.apply("people", EnumSet.range(Area.TOKENS, Area.AUDIT)),
                section.apply("server", EnumSet.range(Area.NAMESPACES, Area.API))));
        return "console/layout/administration";
    }

    private static boolean isInUse(Area area, Api api) {
        try {
            return switch (area) {
                case PROTOCOLS ->
                    !api.ask(ApiCall.get("/protocols").query("limit", 1), ProtocolListing.class).protocols().isEmpty();
                case AGENTS -> api.ask(ApiCall.get("/agents").query("limit", 1), AgentListing.class).total() > 0;
                case DATACENTERS -> {
                    DataCenters all = api.ask(ApiCall.get("/datacenters"), DataCenters.class);
                    yield all.name() != null || !all.followers().isEmpty();
                }
                default -> true;
            };
        } catch (GatewayException e) {
            // This page is the way to the cluster's, which is needed most when calls fail.
            return true;
        }
    }
}
