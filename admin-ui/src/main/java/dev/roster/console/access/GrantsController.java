package dev.roster.console.access;

import dev.roster.api.security.AccessReport;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Who was granted what in a namespace, and who may do something there. */
@Controller
@RequestMapping("/console/ns/{ns}/access")
class GrantsController {
    private static final String LIST = "redirect:/console/ns/{ns}/access";
    private static final String HOLDER = LIST + "/{holder}";
    private static final int PAGE_SIZE = 100;
    private static final Pattern PATTERN = Pattern.compile("[a-z0-9][a-z0-9-]{0,61}\\*");

    @ModelAttribute("roles")
    List<Role> roles() {
        return List.of(Role.READER, Role.APPLICATION, Role.EDITOR, Role.ADMIN);
    }

    @ModelAttribute("kinds")
    Kind[] kinds() {
        return Kind.values();
    }

    @GetMapping
    String list(@PathVariable String ns, @RequestParam(required = false) @Nullable String cursor,
            @RequestParam(defaultValue = "") String ownerOf, @RequestParam(defaultValue = "false") boolean onCall,
            Rights rights,
            Api api, Model model) {
        rights.require(Permission.ADMINISTER, ns);
        GrantForm start = onCall ? new GrantForm("user", "", Role.EDITOR, Kind.ON_CALL, "") : GrantForm.EMPTY;
        model.addAttribute("form",
                ownerOf.isEmpty() ? start : new GrantForm("group", "", Role.EDITOR, Kind.OWNER, ownerOf));
        return page(ns, cursor, api, model);
    }

    @GetMapping("/who")
    String whoMay(@PathVariable String ns, @RequestParam(defaultValue = "READER") Role role,
            @RequestParam(required = false) @Nullable Kind kind, @RequestParam(defaultValue = "") String things,
            Rights rights, Api api, Model model, HttpServletResponse response) {
        rights.require(Permission.ADMINISTER, ns);
        GrantForm question = new GrantForm("", "", role, kind, things.strip());
        model.addAttribute("question", question);
        if (kind == Kind.ALL || kind == Kind.OWNER || kind == Kind.ON_CALL
                || (kind == null && !question.things().isEmpty())) {
            response.setStatus(400);
            model.addAttribute("flaw", Flaw.of("things", "grants.flaw.kind"));
            return "console/access/who";
        }
        AccessReport report = api
                .ask(ApiCall.get("/namespaces/{ns}/access", ns).query("role", role.name().toLowerCase(Locale.ROOT))
                        .query("kind", kind == null ? null : kind.name().toLowerCase(Locale.ROOT))
                        .query("name", question.grant().name()), AccessReport.class);
        model.addAttribute("reasons", report.holders());
        model.addAttribute("more", report.more());
        return "console/access/who";
    }

    /** Adds to what somebody was granted before. */
    @PostMapping
    String give(@PathVariable String ns, @RequestParam String who, @RequestParam String name, @RequestParam Role role,
            @RequestParam(required = false) @Nullable Kind kind, @RequestParam(defaultValue = "") String things,
            @RequestParam(defaultValue = "") String pattern, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        GrantForm form = new GrantForm(who, name.strip(), role, kind, things.strip());
        String where = where(ns, pattern);
        Flaw flaw = where.equals(ns) || PATTERN.matcher(where).matches()
                ? form.flaw()
                : Flaw.of("pattern", "grants.flaw.pattern");
        if (flaw == null) {
            try {
                String holder = form.holder(ns);
                Held present = Held.find(api, where, holder);
                List<Grant> grants = present.with(form.grant());
                if (!grants.equals(present.grants())) {
                    Held.replace(api, where, holder, grants, present.revision());
                }
                Flash.done(redirect, "grants.given", form.name());
                return where.equals(ns) ? toList(ns, redirect) : toHolder(ns, where, holder, redirect);
            } catch (RefusedException e) {
                if (e.is("conflict")) {
                    return overtaken(ns, where, form.holder(ns), redirect);
                }
                flaw = form.flaw(e);
            }
        }
        response.setStatus(400);
        model.addAttribute("flaw", flaw);
        model.addAttribute("form", form).addAttribute("pattern", pattern);
        return page(ns, null, api, model);
    }

    /** @param revoke the position of the shown grant whose revocation is to be confirmed; negative for all */
    @GetMapping("/{holder}")
    String holder(@PathVariable String ns, @PathVariable String holder, @RequestParam(defaultValue = "") String pattern,
            @RequestParam(required = false) @Nullable Integer revoke, @RequestParam(defaultValue = "0") long revision,
            Rights rights, Api api, Model model, RedirectAttributes redirect) {
        rights.require(Permission.ADMINISTER, ns);
        Held held = Held.find(api, where(ns, pattern), holder);
        model.addAttribute("holder", holder).addAttribute("held", held).addAttribute("form", GrantForm.to(holder))
                .addAttribute("pattern", pattern.isBlank() ? null : pattern);
        if (revoke == null) {
            return "console/access/holder";
        }
        if (held.revision() != revision || held.grants().isEmpty() || revoke >= held.shown().size()) {
            return overtaken(ns, where(ns, pattern), holder, redirect);
        }
        model.addAttribute("one", revoke < 0 ? null : held.shown().get(revoke));
        return "console/access/grant-revoke";
    }

    /** Takes one of the grants away that the page has shown, or all. */
    @PostMapping("/{holder}")
    String take(@PathVariable String ns, @PathVariable String holder, @RequestParam long revision,
            @RequestParam(required = false) @Nullable Integer index,
            @RequestParam(defaultValue = "false") boolean allKinds,
            @RequestParam(defaultValue = "") String pattern, Api api, RedirectAttributes redirect) {
        String where = where(ns, pattern);
        Held present = Held.find(api, where, holder);
        if (present.revision() != revision || (index != null && (index < 0 || index >= present.grants().size()))) {
            return overtaken(ns, where, holder, redirect);
        }
        List<Grant> rest = index == null ? List.of() : present.without(index, allKinds);
        try {
            Held.replace(api, where, holder, rest, revision);
        } catch (RefusedException e) {
            if (!e.is("conflict")) {
                throw e;
            }
            return overtaken(ns, where, holder, redirect);
        }
        Flash.done(redirect, "grants.taken", holder.substring(holder.indexOf(':') + 1));
        return rest.isEmpty() ? toList(ns, redirect) : toHolder(ns, where, holder, redirect);
    }

    /** Grants on a pattern are managed from the pages of any namespace. */
    private static String where(String ns, String pattern) {
        return pattern.isBlank() ? ns : pattern.strip();
    }

    private static String overtaken(String ns, String where, String holder, RedirectAttributes redirect) {
        Flash.problem(redirect, "access.overtaken");
        return toHolder(ns, where, holder, redirect);
    }

    private static String toList(String ns, RedirectAttributes redirect) {
        redirect.addAttribute("ns", ns);
        return LIST;
    }

    private static String toHolder(String ns, String where, String holder, RedirectAttributes redirect) {
        redirect.addAttribute("ns", ns).addAttribute("holder", holder);
        if (!where.equals(ns)) {
            redirect.addAttribute("pattern", where);
        }
        return HOLDER;
    }

    private static String page(String ns, @Nullable String cursor, Api api, Model model) {
        model.addAttribute("page",
                api.list(ApiCall.get("/namespaces/{ns}/grants", ns).query("limit", PAGE_SIZE).query("cursor", cursor),
                        HolderGrants.class));
        model.addAttribute("first", cursor == null);
        return "console/access/grants";
    }
}
