package dev.roster.console.layout;

import dev.roster.api.environment.Environment;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Chooses a namespace: from the list, or by name. */
@Controller
class NamespaceController {

    private static final int MAX_NAME = 63;

    /**
     * A namespace in the list.
     *
     * @param role that of the user in all of it, {@code NONE} if they have grants on some things only
     * @param services whether the user may read any services in it
     */
    record Row(String name, Role role, boolean services, boolean items, NamespaceStatus status) {

        static Row of(NamespaceStatus status, Rights rights) {
            String name = status.name();
            Role role = Stream.of(Permission.ADMINISTER, Permission.EDIT_ALL, Permission.READ_ALL)
                    .filter(each -> rights.may(each, name)).map(Permission::role).findFirst().orElse(Role.NONE);
            return new Row(name, role, rights.maySome(Permission.READ_SERVICES, name),
                    rights.maySome(Permission.READ_ITEMS, name), status);
        }
    }

    @GetMapping("/console/namespaces")
    String list(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "") String sort,
            @RequestParam(defaultValue = "0") int from, Api api, Rights rights, Model model) {
        if (rights.none()) {
            return "console/overview/nothing";
        }
        String typed = q.strip().toLowerCase(Locale.ROOT);
        String wanted = typed.substring(0, Math.min(typed.length(), MAX_NAME));
        boolean byHealth = sort.equals("health");
        int first = Math.max(0, from);
        ApiCall call = ApiCall.get("/overview").query("contains", wanted)
                .query("order", byHealth ? "need" : "environment")
                .query("limit", Slice.ROWS).query("findings", 0);
        GlobalOverview all = api.ask(call.query("offset", first), GlobalOverview.class);
        int start = Slice.start(first, Slice.ROWS, all.total());
        if (start != first) {
            all = api.ask(call.query("offset", start), GlobalOverview.class);
        }
        List<Row> rows = all.namespaces().stream().map(one -> Row.of(one, rights)).toList();
        model.addAttribute("all", all).addAttribute("found", new Slice<>(rows, start, all.total()));
        model.addAttribute("q", wanted).addAttribute("byHealth", byHealth);
        model.addAttribute("deleted", api.list(ApiCall.get("/environments").query("deleted", true), Environment.class)
                .items().stream().filter(one -> one.deletedAt() != null && one.name().contains(wanted))
                .sorted(Comparator.comparing(Environment::deletedAt).reversed()).limit(Slice.ROWS).toList());
        return "console/layout/namespaces";
    }

    @GetMapping("/console/namespaces/go")
    String go(@RequestParam(defaultValue = "") String name, @RequestParam(defaultValue = "") String area,
            RedirectAttributes redirect) {
        String wanted = name.strip();
        if (!Shells.isNamespace(wanted)) {
            Flash.problem(redirect, "namespaces.invalid", wanted);
            return "redirect:/console/namespaces";
        }
        return "redirect:" + Area.pathIn(wanted, area);
    }
}
