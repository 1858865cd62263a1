package dev.roster.console.catalog;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.AdoptionSummary.Status;
import dev.roster.api.config.BindingError;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.EmergencyPublication;
import dev.roster.api.config.ItemClient;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.CursorPage;
import dev.roster.console.layout.Slice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The items of a namespace, first those that a client could not apply; and those that were deleted. */
@Controller
@RequestMapping("/console/ns/{ns}/configs")
class ItemsController {

    /**
     * An item in the list.
     *
     * @param heading key of the group that begins here, null if none does
     * @param error one that a client reports, null if none does
     * @param changeSet the newest one with a draft of the item, null if there is none
     */
    record Row(AdoptionSummary item, String address, @Nullable String heading, @Nullable BindingError error,
            @Nullable ChangeSetSummary changeSet) {
        /** Returns data id and group of an item that came from Nacos or its clients. */
        public @Nullable String nacosName() {
            String dataId = item.labels().get("nacos/data-id");
            return dataId == null
                    ? null
                    : dataId + item.labels().getOrDefault("nacos/data-id-rest", "") + " · "
                            + item.labels().getOrDefault("nacos/group", "DEFAULT_GROUP");
        }

        public String status() {
            return key(item.status());
        }
    }

    @GetMapping
    String list(@PathVariable String ns, @RequestParam Map<String, String> sent,
            @RequestParam(defaultValue = "0") int offset, Api api, Model model) {
        Catalog catalog = new Catalog(api, ns);
        Address here = Address.of(ns, "configs").withSent(sent, "q", "show", "label", "order");
        ApiCall call = catalog.get("/config-adoption").query("contains", here.value("q")).query("limit", Slice.ROWS)
                .query("status", here.query().get("show")).query("label", here.query().get("label"))
                .query("order", here.query().get("order"));
        AdoptionOverview overview = api.ask(call.query("offset", offset), AdoptionOverview.class);
        Map<String, Integer> counts = counts(overview);
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        int total = counts.getOrDefault(here.value("show"), all);
        int from = Slice.start(offset, Slice.ROWS, total);
        if (from != offset) {
            overview = api.ask(call.query("offset", from), AdoptionOverview.class);
        }
        model.addAttribute("here", here).addAttribute("overview", overview).addAttribute("counts", counts);
        model.addAttribute("all", all).addAttribute("slice", new Slice<>(overview.items(), from, total));
        model.addAttribute("filtered", !here.value("q").isEmpty() || !here.value("label").isEmpty());
        model.addAttribute("rows", rows(overview, catalog.changeSets(),
                here.value("order").isEmpty() && here.value("show").isEmpty()
                        && overview.failed() + overview.changing() > 0));
        model.addAttribute("unreviewed",
                api.list(catalog.get("/emergency-publications"), EmergencyPublication.class).items().size());
        return "console/catalog/items";
    }

    @GetMapping(params = "show=deleted")
    String deleted(@PathVariable String ns, @RequestParam(defaultValue = "") String prefix,
            @RequestParam(required = false) @Nullable String cursor, Api api, Model model) {
        ApiCall call = new Catalog(api, ns).get("/configs").query("deleted", true).query("prefix", prefix.strip());
        model.addAttribute("here", Address.of(ns, "configs").with("show", "deleted").with("prefix", prefix.strip()));
        model.addAttribute("page", CursorPage.read(cursor,
                at -> api.list(call.query("limit", Slice.ROWS).query("cursor", at), ConfigSummary.class)));
        return "console/catalog/deleted";
    }

    private static Map<String, Integer> counts(AdoptionOverview overview) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put(key(Status.FAILED), overview.failed());
        counts.put(key(Status.CHANGING), overview.changing());
        counts.put(key(Status.APPLIED), overview.applied());
        counts.put(key(Status.UNUSED), overview.unused());
        return counts;
    }

    private static List<Row> rows(AdoptionOverview overview, Map<String, List<ChangeSetSummary>> changeSets,
            boolean grouped) {
        List<Row> rows = new ArrayList<>();
        for (AdoptionSummary item : overview.items()) {
            boolean begins = grouped && (rows.isEmpty() || !group(rows.getLast().item()).equals(group(item)));
            ItemClient example = item.example();
            List<ChangeSetSummary> sets = changeSets.get(item.name());
            rows.add(new Row(item, Address.of(item.namespace(), "configs", item.name()).toString(),
                    begins ? group(item) : null, example == null ? null : example.errors().getFirst(),
                    sets == null ? null : sets.getFirst()));
        }
        return rows;
    }

    /** The server lists all items that need nobody by name, with or without clients. */
    private static String group(AdoptionSummary item) {
        return item.status() == Status.FAILED || item.status() == Status.CHANGING ? key(item.status()) : "others";
    }

    private static String key(Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
