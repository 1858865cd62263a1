package dev.roster.server.api.loglevel;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelReportRequest;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.ServiceLogLevels;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.loglevel.LogLevels;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Temporary log levels: operators set and end them, and instances confirm them. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}")
final class LogLevelController {
    private final LogLevels levels;
    private final ReadFence fence;

    LogLevelController(LogLevels levels, ReadFence fence) {
        this.levels = levels;
        this.fence = fence;
    }

    @GetMapping("/instances/{id}/log-levels")
    @RequiresRole(Role.EDITOR)
    ResponseEntity<InstanceLogLevels> list(Caller caller, ReadOptions options, @PathVariable String namespace,
            @PathVariable String service, @PathVariable String id) {
        InstanceKey instance = InstanceKey.of(namespace, service, id);
        fence.await(options.linearizable(), options.minRevision());
        return ok(levels.list(caller, instance));
    }

    @PostMapping(path = "/instances/{id}/log-levels", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("log-level.set")
    ResponseEntity<InstanceLogLevels> set(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestBody LogLevelRequest request) {
        return ok(levels.set(caller, InstanceKey.of(namespace, service, id), request));
    }

    @DeleteMapping("/instances/{id}/log-levels/{logger}")
    @RequiresRole(Role.EDITOR)
    @Audited("log-level.end")
    ResponseEntity<InstanceLogLevels> end(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @PathVariable String logger) {
        return ok(levels.end(caller, InstanceKey.of(namespace, service, id), logger));
    }

    @PutMapping(path = "/instances/{id}/log-level-report", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "an instance only confirms what an audited request has asked for")
    ResponseEntity<InstanceLogLevels> report(Caller caller, @PathVariable String namespace,
            @PathVariable String service, @PathVariable String id, @RequestBody LogLevelReportRequest report) {
        return ok(levels.report(caller, InstanceKey.of(namespace, service, id), report));
    }

    @GetMapping("/log-levels")
    @RequiresRole(Role.EDITOR)
    ResponseEntity<ServiceLogLevels> listOfService(Caller caller, ReadOptions options, @PathVariable String namespace,
            @PathVariable String service) {
        ServiceKey key = ServiceKey.of(namespace, service);
        fence.await(options.linearizable(), options.minRevision());
        return ok(levels.list(caller, key));
    }

    @PostMapping(path = "/log-levels", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("log-level.set")
    ResponseEntity<ServiceLogLevels> setOnService(Caller caller, @PathVariable String namespace,
            @PathVariable String service, @RequestBody LogLevelRequest request) {
        return ok(levels.set(caller, ServiceKey.of(namespace, service), request));
    }

    @DeleteMapping("/log-levels/{logger}")
    @RequiresRole(Role.EDITOR)
    @Audited("log-level.end")
    ResponseEntity<ServiceLogLevels> endOnService(Caller caller, @PathVariable String namespace,
            @PathVariable String service, @PathVariable String logger) {
        return ok(levels.end(caller, ServiceKey.of(namespace, service), logger));
    }

    private static ResponseEntity<ServiceLogLevels> ok(ServiceLogLevels body) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(body.revision())).body(body);
    }

    private static ResponseEntity<InstanceLogLevels> ok(InstanceLogLevels body) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(body.revision())).body(body);
    }
}
