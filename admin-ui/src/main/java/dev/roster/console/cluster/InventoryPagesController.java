package dev.roster.console.cluster;

import dev.roster.api.cluster.AgentListing;
import dev.roster.api.cluster.ProtocolListing;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The enabled protocols with their clients, and the agents. */
@Controller
class InventoryPagesController {

    @GetMapping("/console/protocols")
    String protocols(@RequestParam(defaultValue = "") String protocol, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "0") int from, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.READ_ALL);
        ApiCall call = ApiCall.get("/protocols").query("protocol", protocol).query("contains", q).query("limit",
                Slice.ROWS);
        addPage(model, from, offset -> api.ask(call.query("offset", offset), ProtocolListing.class),
                ProtocolListing::total, ProtocolListing::clients);
        model.addAttribute("protocol", protocol).addAttribute("q", q);
        return "console/inventory/protocols";
    }

    @GetMapping("/console/agents")
    String agents(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "0") int from, Rights rights,
            Api api, Model model) {
        rights.requireEverywhere(Permission.READ_ALL);
        ApiCall call = ApiCall.get("/agents").query("contains", q).query("limit", Slice.ROWS);
        addPage(model, from, offset -> api.ask(call.query("offset", offset), AgentListing.class),
                AgentListing::total, AgentListing::agents);
        model.addAttribute("q", q);
        return "console/inventory/agents";
    }

    /** If the list has become shorter, shows its last page. */
    private static <T> void addPage(Model model, int from, IntFunction<T> listing,
            ToIntFunction<T> total, Function<T, List<?>> rows) {
        int wanted = Math.max(0, from);
        T first = listing.apply(wanted);
        int start = Slice.start(wanted, Slice.ROWS, total.applyAsInt(first));
        T page = start == wanted ? first : listing.apply(start);
        model.addAttribute("all", page);
        model.addAttribute("found", new Slice<>(rows.apply(page), start, total.applyAsInt(page)));
    }
}
