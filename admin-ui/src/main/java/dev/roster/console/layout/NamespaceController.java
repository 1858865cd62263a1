package dev.roster.console.layout;

import dev.roster.api.config.PublishRules;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.gateway.Roster;
import dev.roster.console.session.Rights;
import java.util.Locale;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Chooses a namespace: from the list, or by name, since a namespace exists as soon as something is put into it. */
@Controller
class NamespaceController {

    /** The rules of each namespace take a call, so only a list as short as this shows them. */
    private static final int MAX_WITH_RULES = 12;

    /**
     * A namespace in the list.
     *
     * @param role that of the user in all of it, {@code NONE} if they have grants on some things only
     * @param rules null if the list does not show them, or the user sees no items
     */
    record Row(String name, Role role, boolean items, @Nullable PublishRules rules) {}

    @GetMapping("/console/namespaces")
    String list(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "0") int from, Roster roster,
            Rights rights, Model model) {
        SortedSet<String> names = Shells.known(rights);
        if (rights.highest() != Role.NONE) {
            names.addAll(roster.listNamespaces().items());
        }
        String wanted = q.strip().toLowerCase(Locale.ROOT);
        Slice<String> found = Slice.of(names.stream().filter(name -> name.contains(wanted)).toList(), from, Slice.ROWS);
        model.addAttribute("total", names.size()).addAttribute("found", found).addAttribute("q", wanted);
        model.addAttribute("rows", found.items().stream()
                .map(name -> row(name, found.total() <= MAX_WITH_RULES, rights, roster)).toList());
        return "console/layout/namespaces";
    }

    private static Row row(String name, boolean withRules, Rights rights, Roster roster) {
        Role role = Stream.of(Role.ADMIN, Role.EDITOR, Role.READER).filter(each -> rights.may(each, name)).findFirst()
                .orElse(Role.NONE);
        boolean items = rights.maySome(Role.READER, name, Kind.ITEMS);
        return new Row(name, role, items, items && withRules
                ? roster.publishRules(name)
                : null);
    }

    @GetMapping("/console/namespaces/go")
    String go(@RequestParam(defaultValue = "") String name, @RequestParam(defaultValue = "") String area,
            RedirectAttributes redirect) {
        String wanted = name.strip();
        if (!Shells.isNamespace(wanted)) {
            Flash.problem(redirect, "namespaces.invalid", wanted);
            return "redirect:/console/namespaces";
        }
        return "redirect:" + Shell.Area.pathIn(wanted, area);
    }
}
