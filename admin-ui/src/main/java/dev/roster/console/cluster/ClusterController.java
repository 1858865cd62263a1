package dev.roster.console.cluster;

import dev.roster.api.Page;
import dev.roster.api.cluster.BackupStatus;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterUsage;
import dev.roster.api.cluster.LeaseStatus;
import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.layout.Download;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** How the cluster is. The page is needed most when there is no leader, so it does without what only a leader knows. */
@Controller
@RequestMapping("/console/cluster")
class ClusterController {

    private static final int SHOWN_BACKUPS = 3;

    /** The server looks at 5,000 entries of the audit log for each, and the page is asked for every few seconds. */
    private static final int MAX_AUDIT_REQUESTS = 4;

    private static final DateTimeFormatter FILE_TIME = DateTimeFormatter
            .ofPattern("yyyy-MM-dd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Moments moments;

    ClusterController(Moments moments) {
        this.moments = moments;
    }

    @GetMapping
    String show(@RequestParam(defaultValue = "") String backups, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.READ_ALL);
        ClusterStatus cluster = api.ask(ApiCall.get("/cluster"), ClusterStatus.class);
        List<MemberRow> rows = MemberRow.of(cluster,
                api.ask(ApiCall.get("/cluster/usage"), ClusterUsage.class).members());
        Quorum quorum = Quorum.of(cluster.members());
        boolean led = cluster.leader() != null && quorum.spare() >= 0;
        boolean admin = rights.mayEverywhere(Permission.ADMINISTER);
        KeptBackups kept = admin ? keptBackups(api, backups.equals("all")) : null;
        model.addAttribute("cluster", cluster).addAttribute("quorum", quorum).addAttribute("rows", rows)
                .addAttribute("led", led).addAttribute("admin", admin)
                .addAttribute("state", rows.stream().map(MemberRow::load).filter(Objects::nonNull)
                        .map(MemberRow.Load::state).max(Comparator.comparingInt(Level::percent)).orElse(null))
                .addAttribute("leases", led ? leasesIfTold(api) : null)
                .addAttribute("kept", kept).addAttribute("backups", admin && kept == null ? lastBackups(api) : null);
        return "console/cluster/cluster";
    }

    @GetMapping("/backup")
    void backUp(Rights rights, Api api, HttpServletResponse response) throws IOException {
        rights.requireEverywhere(Permission.ADMINISTER);
        Download.send(response, "roster-" + FILE_TIME.format(moments.now()) + ".backup",
                MediaType.APPLICATION_OCTET_STREAM_VALUE, out -> api.download(ApiCall.get("/cluster/backup"), out));
    }

    @PostMapping("/backups")
    String requestBackup(Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.post("/cluster/backups"));
        Flash.done(redirect, "cluster.kept.requested");
        return "redirect:/console/cluster";
    }

    /** Null if the leader has gone just now. */
    private static @Nullable LeaseStatus leasesIfTold(Api api) {
        try {
            return api.ask(ApiCall.get("/cluster/leases"), LeaseStatus.class);
        } catch (GatewayException e) {
            return null;
        }
    }

    /** Null if the cluster keeps none. */
    private static @Nullable KeptBackups keptBackups(Api api, boolean all) {
        BackupStatus status = api.ask(ApiCall.get("/cluster/backups"), BackupStatus.class);
        return status.to() == null ? null : KeptBackups.of(status, all);
    }

    /** Of backups that were downloaded only the audit log knows. An empty page has a cursor if older entries may have one. */
    private static Page<AuditRecord> lastBackups(Api api) {
        ApiCall call = ApiCall.get("/audit").query("action", "cluster.backup").query("outcome", "done")
                .query("limit", SHOWN_BACKUPS);
        Page<AuditRecord> page = api.list(call, AuditRecord.class);
        for (int asked = 1; asked < MAX_AUDIT_REQUESTS && page.items().isEmpty()
                && page.nextCursor() != null; asked++) {
            page = api.list(call.query("cursor", page.nextCursor()), AuditRecord.class);
        }
        return page;
    }
}
