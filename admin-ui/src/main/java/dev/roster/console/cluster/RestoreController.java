package dev.roster.console.cluster;

import dev.roster.api.cluster.BackupContents;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.RestoreResult;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Restores a backup: first the file, then what it holds, then a confirmation word. The
 * browser sends the file for each step, so they may reach different members; its hash shows that it is the same.
 */
@Controller
@RequestMapping("/console/cluster/restore")
class RestoreController {

    private static final String VIEW = "console/cluster/restore";
    private static final String AUDIT_LOG = "/console/audit?what=cluster";
    private static final String CONFIRMATION = "replace-everything";

    /** A gigabyte goes through the log of every member. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final BackupUploads uploads;
    private final Moments moments;

    RestoreController(BackupUploads uploads, Moments moments) {
        this.uploads = uploads;
        this.moments = moments;
    }

    @GetMapping
    String show(Rights rights) {
        rights.requireEverywhere(Permission.ADMINISTER);
        return VIEW;
    }

    /** @param seen the hash of the file whose contents were shown; empty in the first step, which only shows them */
    @PostMapping
    String restore(@RequestParam(defaultValue = "") String seen, Rights rights, ConsoleUser user, Api api,
            HttpServletRequest request, HttpServletResponse response, Model model, RedirectAttributes redirect)
            throws IOException {
        rights.requireEverywhere(Permission.ADMINISTER);
        return receive(request, response, model, upload -> {
            if (seen.isEmpty()) {
                return describe(upload, user, api, model);
            }
            if (!upload.sha256().equals(seen)) {
                response.setStatus(409);
                return describe(upload, user, api, model.addAttribute("flaw", "cluster.file.other"));
            }
            if (!CONFIRMATION.equals(upload.confirmation().strip())) {
                response.setStatus(400);
                model.addAttribute("typed", upload.confirmation()).addAttribute("flaw", "cluster.restore.unconfirmed");
                return describe(upload, user, api, model);
            }
            RestoreResult result = api.ask(
                    sending(upload.file(), "/cluster/restore").query("confirm", CONFIRMATION)
                            .query("access", upload.replacesAccess() ? "backup" : null)
                            .query("withoutMasterKey", upload.withoutMasterKey() ? true : null),
                    RestoreResult.class);
            // Sessions end when access is replaced, and a flash message needs one. The audit log reports the restore.
            if (user.token() != null && (upload.replacesAccess() || !Boolean.TRUE.equals(result.own()))) {
                redirect.addAttribute("restored", "").addAttribute("to", AUDIT_LOG);
                return "redirect:/console/sign-in";
            }
            Flash.done(redirect, "cluster.restore.done", moments.full(result.backupTime()),
                    String.valueOf(result.replacedState()));
            return "redirect:" + AUDIT_LOG;
        });
    }

    private String receive(HttpServletRequest request, HttpServletResponse response, Model model, BackupUploads.Use use)
            throws IOException {
        try {
            return uploads.receive(request, use);
        } catch (ResponseStatusException e) {
            response.setStatus(e.getStatusCode().value());
            model.addAttribute("flaw", e.getReason());
        } catch (RefusedException e) {
            explain(e, response, model);
        }
        return VIEW;
    }

    private static String describe(BackupUploads.Received upload, ConsoleUser user, Api api, Model model)
            throws IOException {
        BackupContents contents = api.ask(sending(upload.file(), "/cluster/backup/inspection"), BackupContents.class);
        ClusterStatus cluster = api.ask(ApiCall.get("/cluster"), ClusterStatus.class);
        String members = cluster.members().stream().map(ClusterStatus.Member::id).collect(Collectors.joining(", "));
        model.addAttribute("contents", contents).addAttribute("seen", upload.sha256())
                .addAttribute("size", Level.bytes(Files.size(upload.file()))).addAttribute("members", members)
                .addAttribute("revision", cluster.revision()).addAttribute("confirmation", CONFIRMATION)
                .addAttribute("own", Boolean.TRUE.equals(contents.own()))
                .addAttribute("lockedOut", user.hasPassword() && !contents.hasCaller());
        return VIEW;
    }

    private static ApiCall sending(Path file, String path) throws IOException {
        return ApiCall.post(path).body(HttpRequest.BodyPublishers.ofFile(file)).patient(PATIENCE);
    }

    private static void explain(RefusedException e, HttpServletResponse response, Model model) {
        if (!e.is("invalid-document") && !e.is("conflict")) {
            throw e;
        }
        response.setStatus(e.status());
        model.addAttribute("flaw", e.is("conflict") ? "cluster.file.busy" : "cluster.file.unusable")
                .addAttribute("refusal", e.problem());
    }
}
