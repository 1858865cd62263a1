package dev.roster.server.api.federation;

import dev.roster.api.federation.DataCenters;
import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.server.federation.ChangeExport;
import dev.roster.server.federation.FederationReport;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reports the state of links to other data centers, and serves changes to those that replicate from this one. */
@RestController
@RequestMapping("/api/v1/datacenters")
final class DataCenterController {
    private final FederationReport report;
    private final ChangeExport export;

    DataCenterController(FederationReport report, ChangeExport export) {
        this.report = report;
        this.export = export;
    }

    @GetMapping
    @RequiresRole(Role.READER)
    DataCenters list(Caller caller) {
        return report.get(caller);
    }

    /** Needs no role: the export checks each namespace, and must notify a data center that lost its last grant. */
    @PostMapping(path = "/changes", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.NONE)
    @NotAudited(because = "it only reads")
    FollowedChanges changes(Caller caller, @RequestBody FollowRequest body) {
        return export.answer(caller, body);
    }
}
