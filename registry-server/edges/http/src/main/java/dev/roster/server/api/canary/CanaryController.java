package dev.roster.server.api.canary;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.canary.ServiceCalls;
import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RequestReportResult;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.canary.CallStatistics;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reports of calls and served requests, the statistics made of them, and the canary of a service. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}")
final class CanaryController {
    private final CallStatistics statistics;
    private final ServedRequests served;
    private final Canaries canaries;
    private final ReadFence fence;

    CanaryController(CallStatistics statistics, ServedRequests served, Canaries canaries, ReadFence fence) {
        this.statistics = statistics;
        this.served = served;
        this.canaries = canaries;
        this.fence = fence;
    }

    @PostMapping(path = "/call-reports", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "applications do it all the time")
    ResponseEntity<Void> report(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @RequestBody CallReportRequest report) {
        statistics.report(caller, ServiceKey.of(namespace, service), report);
        return ResponseEntity.noContent().build();
    }

    @PostMapping(path = "/request-reports", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "applications do it all the time")
    RequestReportResult reportServed(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @RequestBody RequestReportRequest report) {
        return served.report(caller, ServiceKey.of(namespace, service), report);
    }

    @GetMapping("/calls")
    @RequiresRole(Role.READER)
    ServiceCalls calls(Caller caller, @PathVariable String namespace, @PathVariable String service) {
        return statistics.of(caller, ServiceKey.of(namespace, service));
    }

    @GetMapping("/canary")
    @RequiresRole(Role.READER)
    ResponseEntity<CanaryStatus> get(Caller caller, @PathVariable String namespace, @PathVariable String service,
            ReadOptions options) {
        ServiceKey key = ServiceKey.of(namespace, service);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(canaries.get(caller, key));
    }

    @PostMapping(path = "/canary/actions", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("canary.act")
    ResponseEntity<Void> act(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @RequestBody CanaryActionRequest request) {
        AuditContext.addToTarget("step", request.action());
        AuditContext.addToTarget("version", request.version());
        long revision = canaries.act(caller, ServiceKey.of(namespace, service), request);
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(revision)).build();
    }
}
