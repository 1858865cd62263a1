package dev.roster.console.imports;

import dev.roster.api.config.ConfigCopyRequest.Conflict;
import dev.roster.api.config.ConfigImportItem;
import dev.roster.api.config.ConfigImportItem.Outcome;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.PublishRules;
import dev.roster.api.rollout.RolloutList;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.imports.Origin.Terms;
import dev.roster.console.layout.Download;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.ConsoleSession;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Exports, imports and copies. The last two are previewed, and then done at once or as the drafts of a change set. */
@Controller
@RequestMapping("/console/ns/{ns}/imports")
class ImportsController {
    /** For thousands of items. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String PAGE = "console/imports/import";

    private final UploadSlots slots;

    ImportsController(UploadSlots slots) {
        this.slots = slots;
    }

    /**
     * The rows that a preview shows.
     *
     * @param show their outcome, null for all
     * @param from how many are skipped
     */
    private record Rows(@Nullable Outcome show, int from) {}

    @GetMapping("/export")
    void export(@PathVariable String ns, Api api, HttpServletResponse response) throws IOException {
        Download.send(response, ns + ".zip", "application/zip",
                out -> api.download(
                        ApiCall.get("/namespaces/{namespace}/config-export", ns).patient(PATIENCE),
                        out));
    }

    /** Offers what can be done, or previews the copy of the namespace that was chosen there. */
    @GetMapping({"", "/preview"})
    String open(@PathVariable String ns, @RequestParam(required = false) @Nullable String copy, Rights rights, Api api,
            Model model, HttpServletResponse response) {
        rights.require(copy == null ? Permission.READ_ITEMS : Permission.EDIT_ITEMS, ns, "");
        return copy == null
                ? PAGE
                : preview(ns, new Origin.Namespace(copy), Map.of(), new Rows(null, 0), api, model, response);
    }

    @PostMapping("/preview")
    String copy(@PathVariable String ns, @RequestParam String copy, @RequestParam Map<String, String> sent,
            @RequestParam(required = false) @Nullable Outcome show,
            @RequestParam(defaultValue = "0") int from, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        return submit(ns, new Origin.Namespace(copy), sent, new Rows(show, from), api, model, response, redirect);
    }

    /** Takes a file that the user has chosen, and at {@code /archive} the one that a preview carries. */
    @PostMapping({"", "/archive"})
    String archive(@PathVariable String ns, @RequestParam(required = false) @Nullable Outcome show,
            @RequestParam(defaultValue = "0") int from, ConsoleUser user, Rights rights, Api api,
            HttpServletRequest request, Model model, HttpServletResponse response, RedirectAttributes redirect)
            throws IOException {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        if (!slots.take(user.name(), Duration.ofSeconds(10))) {
            Upload.discard(request);
            return rejected("imports.flaw.busy", HttpStatus.TOO_MANY_REQUESTS, model, response);
        }
        // The page holds the archive until it has been sent.
        RequestContextHolder.currentRequestAttributes().registerDestructionCallback(UploadSlots.class.getName(),
                () -> slots.release(user.name()), RequestAttributes.SCOPE_REQUEST);
        boolean isCarried = request.getRequestURI().endsWith("/archive");
        int maxBytes = isCarried ? Upload.MAX_CARRIED_BYTES : Upload.MAX_BYTES;
        Upload upload = Upload.read(request, ConsoleSession.of(request).orElseThrow(), maxBytes).orElse(null);
        if (upload == null) {
            return request.getContentLengthLong() > maxBytes
                    ? rejected("imports.flaw.large", HttpStatus.CONTENT_TOO_LARGE, model, response)
                    : rejected(isCarried ? "imports.gone" : "imports.flaw.file", HttpStatus.BAD_REQUEST, model,
                            response);
        }
        Origin origin = new Origin.Archive(upload, ImportForm.of(upload.fields()));
        return submit(ns, origin, upload.fields(), new Rows(show, from), api, model, response, redirect);
    }

    private static String rejected(String flaw, HttpStatus status, Model model, HttpServletResponse response) {
        response.setStatus(status.value());
        model.addAttribute("flaw", flaw);
        return PAGE;
    }

    /** Carries out what was previewed if the button says so, and otherwise shows the preview. */
    private static String submit(String ns, Origin origin, Map<String, String> sent, Rows rows, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        if (sent.containsKey("do")) {
            try {
                Preview preview = previewOf(ns, origin, null, api);
                boolean seen = preview.fingerprint().equals(sent.get("seen"));
                if (seen && preview.isConfirmed(terms(sent), sent.get("accept"), api)) {
                    return told(ask(ns, origin, terms(sent), api), api, redirect);
                }
                response.setStatus(HttpStatus.CONFLICT.value());
                model.addAttribute(seen ? "unconfirmed" : "moved", true);
            } catch (RefusedException e) {
                Forms.showRefusal(e, model, response);
            }
        }
        return preview(ns, origin, sent, rows, api, model, response);
    }

    private static Terms terms(Map<String, String> sent) {
        String comment = sent.getOrDefault("comment", "").strip();
        Conflict conflict = Stream.of(Conflict.values()).filter(each -> each.name().equals(sent.get("conflict")))
                .findFirst().orElse(Conflict.FAIL);
        return new Terms(false, conflict, sent.containsKey("skipMalformed"), Forms.textOrNull(comment),
                "publish".equals(sent.get("do")) ? null : comment, null);
    }

    private static String preview(String ns, Origin origin, Map<String, String> sent, Rows rows, Api api, Model model,
            HttpServletResponse response) {
        model.addAttribute("origin", origin).addAttribute("sent", sent).addAttribute("show", rows.show());
        model.addAttribute("rules",
                api.ask(ApiCall.get("/namespaces/{namespace}/publish-rules", ns), PublishRules.class));
        try {
            Preview preview = previewOf(ns, origin, Forms.textOrNull(sent.get("documentsOf")), api);
            Slice<ConfigImportItem> slice = preview.rows(rows.show(), rows.from());
            model.addAttribute("preview", preview).addAttribute("slice", slice);
            model.addAttribute("impact",
                    (sent.containsKey("documentsOf") ? previewOf(ns, origin, null, api) : preview).impact(api));
            model.addAttribute("differences", Preview.differences(slice.items()));
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
        }
        return "console/imports/preview";
    }

    private static Preview previewOf(String ns, Origin origin, @Nullable String documentsOf, Api api) {
        return new Preview(ask(ns, origin, Terms.preview(documentsOf), api), origin.settings());
    }

    private static String told(ConfigImportReport report, Api api, RedirectAttributes redirect) {
        if (report.changeSet() != null) {
            Flash.done(redirect, "set.drafted.done", report.created() + report.changed());
            return "redirect:/console/ns/{ns}/changes/" + report.changeSet();
        }
        boolean staged = isStaged(report, api);
        Flash.done(redirect, staged ? "imports.staged" : "imports.done", report.created(), report.changed(),
                report.skipped() + report.malformed());
        return "redirect:/console/ns/{ns}/" + (staged ? "changes" : "configs");
    }

    /** An item in a gray release cannot be imported, so an active one is the import's. The newest are listed first. */
    private static boolean isStaged(ConfigImportReport report, Api api) {
        Set<String> written = report.items().stream()
                .filter(item -> item.outcome() == Outcome.CHANGED || item.outcome() == Outcome.CREATED)
                .map(ConfigImportItem::name).collect(Collectors.toSet());
        RolloutList rollouts = api.ask(ApiCall.get("/namespaces/{namespace}/rollouts", report.namespace()),
                RolloutList.class);
        return rollouts.items().stream().limit(rollouts.active())
                .anyMatch(one -> one.kind().equals("gray_release") && written.contains(one.name()));
    }

    private static ConfigImportReport ask(String ns, Origin origin, Terms terms, Api api) {
        return api.ask(origin.call(ns, terms).patient(PATIENCE), ConfigImportReport.class);
    }
}
