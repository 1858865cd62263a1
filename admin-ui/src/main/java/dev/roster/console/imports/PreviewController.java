package dev.roster.console.imports;

import dev.roster.api.config.ConfigCopyRequest.Conflict;
import dev.roster.api.config.ConfigImportItem.Outcome;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.PublishRules;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.imports.Origin.Terms;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Shows what an import or a copy would do, and then does it: at once, or as the drafts of a change set. */
@Controller
@RequestMapping("/console/ns/{ns}/imports/preview")
class PreviewController {
    /** For thousands of items. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Uploads uploads;

    PreviewController(Uploads uploads) {
        this.uploads = uploads;
    }

    @GetMapping
    String preview(@PathVariable String ns, @RequestParam Map<String, String> sent,
            @RequestParam(required = false) @Nullable Outcome show, @RequestParam(defaultValue = "0") int from,
            ConsoleUser user, Rights rights, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        rights.require(Role.EDITOR, ns, Kind.ITEMS, "");
        Origin origin = origin(sent, user);
        if (origin == null) {
            Flash.problem(redirect, "imports.gone");
            return "redirect:/console/ns/{ns}/imports";
        }
        model.addAttribute("origin", origin).addAttribute("sent", sent).addAttribute("show", show);
        model.addAttribute("rules",
                api.ask(ApiCall.get("/namespaces/{namespace}/publish-rules", ns), PublishRules.class));
        try {
            Preview preview = new Preview(ask(ns, origin, Terms.PREVIEW, api));
            model.addAttribute("preview", preview).addAttribute("rows", preview.rows(show, from));
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
        }
        return "console/imports/preview";
    }

    @PostMapping
    String bring(@PathVariable String ns, @RequestParam Map<String, String> sent,
            @RequestParam(defaultValue = "FAIL") Conflict conflict, ConsoleUser user, Rights rights, Api api,
            Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        Origin origin = origin(sent, user);
        String comment = sent.getOrDefault("comment", "").strip();
        Terms terms = new Terms(false, conflict, sent.containsKey("skipMalformed"), Forms.textOrNull(comment),
                "publish".equals(sent.get("do")) ? null : comment);
        if (origin != null) {
            try {
                if (new Preview(ask(ns, origin, Terms.PREVIEW, api)).fingerprint().equals(sent.get("seen"))) {
                    ConfigImportReport report = ask(ns, origin, terms, api);
                    uploads.forget(sent.getOrDefault("archive", ""));
                    return told(report, redirect);
                }
                response.setStatus(HttpStatus.CONFLICT.value());
                model.addAttribute("moved", true);
            } catch (RefusedException e) {
                Forms.showRefusal(e, model, response);
            }
        }
        return preview(ns, sent, null, 0, user, rights, api, model, response, redirect);
    }

    private static String told(ConfigImportReport report, RedirectAttributes redirect) {
        if (report.changeSet() != null) {
            Flash.done(redirect, "set.drafted.done", report.created() + report.changed());
            return "redirect:/console/ns/{ns}/changes/" + report.changeSet();
        }
        Flash.done(redirect, "imports.done", report.created(), report.changed(), report.skipped() + report.malformed());
        return "redirect:/console/ns/{ns}/configs";
    }

    /** Null for a file that is no longer kept. */
    private @Nullable Origin origin(Map<String, String> sent, ConsoleUser user) {
        String other = sent.get("copy");
        String id = sent.getOrDefault("archive", "");
        return other != null
                ? new Origin.Namespace(other)
                : uploads.find(user.name(), id).map(upload -> new Origin.Archive(id, upload, ImportForm.of(sent)))
                        .orElse(null);
    }

    private static ConfigImportReport ask(String ns, Origin origin, Terms terms, Api api) {
        return api.ask(origin.call(ns, terms).patient(PATIENCE), ConfigImportReport.class);
    }
}
