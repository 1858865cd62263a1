package dev.roster.console.flags;

import dev.roster.api.flags.FeatureFlag;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Shell;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The flags of a namespace or of one set, and the stale ones among them. */
@Controller
class FlagListController {
    /** Each set takes a call in each environment. A page with more sets shows only its own environment. */
    private static final int MAX_COMPARED_SETS = 10;

    private final FlagSentences sentences;

    FlagListController(FlagSentences sentences) {
        this.sentences = sentences;
    }

    record Row(FeatureFlag flag, Switch own, List<Switch> switches) {}

    @GetMapping("/console/ns/{ns}/flags")
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String set,
            @RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "false") boolean stale,
            @RequestParam(defaultValue = "0") int from, @ModelAttribute(name = "shell", binding = false) Shell shell,
            Api api, Model model) {
        int offset = Math.max(0, from);
        Rights rights = shell.rights();
        Map<List<String>, Optional<StoredSet>> read = new HashMap<>();
        BiFunction<String, String, Optional<StoredSet>> sets = (where, name) -> read
                .computeIfAbsent(List.of(where, name), _ -> StoredSet.ifVisible(api, rights, where, name));
        boolean closed = !set.isEmpty() && !rights.may(Permission.READ_ITEMS, ns, FlagSet.ITEM_PREFIX + set);
        FeatureFlags found = closed
                ? new FeatureFlags(0, 0, List.of(), List.of())
                : api.ask(ApiCall.get("/namespaces/{namespace}/flags", ns).query("set", set).query("q", q.strip())
                        .query("stale", stale).query("offset", offset).query("limit", Slice.ROWS), FeatureFlags.class);
        List<String> environments = found.items().stream().map(FeatureFlag::set).distinct().count() > MAX_COMPARED_SETS
                ? List.of(ns)
                : Switch.environments(ns, shell);
        List<Row> rows = new ArrayList<>();
        for (FeatureFlag flag : found.items()) {
            List<Switch> switches = environments.stream().map(where -> sets.apply(where, flag.set())
                    .map(there -> Switch.of(there, flag.key(), rights)).orElseGet(() -> Switch.hidden(where))).toList();
            rows.add(new Row(flag, switches.get(environments.indexOf(ns)), switches));
        }
        sets.apply(ns, set).ifPresent(only -> {
            Map<String, String> segments = new LinkedHashMap<>();
            only.definitions().segments().forEach((name, logic) -> segments.put(name, sentences.ofSegment(logic)));
            model.addAttribute("segments", segments).addAllAttributes(only.pending());
        });
        model.addAttribute("found", found).addAttribute("q", q.strip()).addAttribute("stale", stale)
                .addAttribute("prefix", FlagSet.ITEM_PREFIX).addAttribute("flagSet", set).addAttribute("closed", closed)
                .addAttribute("environments", environments)
                .addAttribute("rows", new Slice<>(rows, offset, stale ? found.stale() : found.total()));
        return "console/flags/list";
    }
}
