package dev.roster.server.api.kubernetes;

import dev.roster.api.kubernetes.ControllerListing;
import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.kubernetes.ControllerReports;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Receives and lists the reports of Kubernetes controllers. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/controllers")
final class KubernetesReportController {

    private final ControllerReports reports;
    private final ReadFence fence;

    KubernetesReportController(ControllerReports reports, ReadFence fence) {
        this.reports = reports;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(Role.READER)
    ControllerListing list(Caller caller, @PathVariable String namespace, ReadOptions options,
            HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return reports.list(caller, new NamespaceName(namespace));
    }

    @PutMapping(path = "/{cluster}", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "controllers report all the time")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(Caller caller, @PathVariable String namespace, @PathVariable String cluster,
            @RequestBody ControllerReport report, HttpServletResponse response) {
        reports.report(caller, new NamespaceName(namespace), cluster, report);
        RevisionHeader.set(response, fence.current());
    }

    @DeleteMapping("/{cluster}")
    @RequiresRole(Role.EDITOR)
    @Audited("controller.remove")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(Caller caller, @PathVariable String namespace, @PathVariable String cluster,
            HttpServletResponse response) {
        reports.remove(caller, new NamespaceName(namespace), cluster);
        RevisionHeader.set(response, fence.current());
    }
}
