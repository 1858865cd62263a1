package dev.roster.console.cluster;

import dev.roster.api.cluster.BackupContents;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.security.Role;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Replaces everything by a backup: first the file, then what it holds, then a word that nobody types by a slip. */
@Controller
@RequestMapping("/console/cluster/restore")
class RestoreController {

    private static final String VIEW = "console/cluster/restore";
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
    String show(Rights rights, ConsoleUser user, Api api, Model model) {
        rights.requireEverywhere(Role.ADMIN);
        uploads.find(user.name()).ifPresent(upload -> {
            ClusterStatus cluster = api.ask(ApiCall.get("/cluster"), ClusterStatus.class);
            String members = cluster.members().stream().map(ClusterStatus.Member::id).collect(Collectors.joining(", "));
            model.addAttribute("upload", upload).addAttribute("members", members)
                    .addAttribute("revision", cluster.revision()).addAttribute("confirmation", CONFIRMATION)
                    .addAttribute("minutes", BackupUploads.KEPT_FOR.toMinutes())
                    .addAttribute("lockedOut", user.hasPassword() && !upload.contents().hasCaller());
        });
        return VIEW;
    }

    @PostMapping("/file")
    String inspect(Rights rights, ConsoleUser user, Api api, HttpServletRequest request, HttpServletResponse response,
            Model model) throws IOException {
        rights.requireEverywhere(Role.ADMIN);
        try {
            uploads.receive(request, user.name(),
                    file -> api.ask(sending(file, "/cluster/backup/inspection"), BackupContents.class));
            return "redirect:/console/cluster/restore";
        } catch (BackupUploads.NotTakenException e) {
            response.setStatus(e.status());
            model.addAttribute("flaw", e.getMessage());
        } catch (RefusedException e) {
            explain(e, response, model);
        }
        return VIEW;
    }

    @PostMapping
    String restore(@RequestParam(defaultValue = "") String upload, @RequestParam(defaultValue = "") String confirm,
            Rights rights, ConsoleUser user, Api api, HttpServletResponse response, Model model,
            RedirectAttributes redirect) throws IOException {
        rights.requireEverywhere(Role.ADMIN);
        BackupUploads.Kept kept = uploads.find(user.name()).filter(found -> found.id().equals(upload)).orElse(null);
        if (kept == null) {
            response.setStatus(409);
            model.addAttribute("flaw", "cluster.file.gone");
            return VIEW;
        }
        model.addAttribute("typed", confirm);
        if (!CONFIRMATION.equals(confirm.strip())) {
            response.setStatus(400);
            return show(rights, user, api, model.addAttribute("flaw", "cluster.restore.unconfirmed"));
        }
        try {
            api.tell(sending(kept.file(), "/cluster/restore").query("confirm", CONFIRMATION));
        } catch (RefusedException e) {
            explain(e, response, model);
            return show(rights, user, api, model);
        }
        uploads.discard(kept);
        Flash.done(redirect, "cluster.restore.done", moments.full(kept.contents().backupTime()));
        // Most backups lack the token of this session. The audit log tells what was done also after signing in again.
        return "redirect:/console/audit?what=cluster";
    }

    @PostMapping("/discard")
    String discard(ConsoleUser user) {
        uploads.find(user.name()).ifPresent(uploads::discard);
        return "redirect:/console/cluster";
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
