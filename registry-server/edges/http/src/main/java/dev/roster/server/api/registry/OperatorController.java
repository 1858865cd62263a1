package dev.roster.server.api.registry;

import dev.roster.api.Page;
import dev.roster.api.registry.BulkAction;
import dev.roster.api.registry.BulkRequest;
import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.OverrideRequest;
import dev.roster.api.registry.RememberedOverride;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.InstanceAction.Release.Part;
import dev.roster.server.registry.InstanceAction;
import dev.roster.server.registry.InstanceFilter;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.OperatorActions.Changes;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Operator overrides and bulk actions on instances. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class OperatorController {
    private final OperatorActions actions;
    private final ChangeAudit audit;
    private final InstantSource clock;
    private final ReadFence fence;

    OperatorController(OperatorActions actions, ChangeAudit audit, InstantSource clock, ReadFence fence) {
        this.fence = fence;
        this.actions = actions;
        this.audit = audit;
        this.clock = clock;
    }

    @PutMapping(path = "/services/{service}/instances/{id}/override", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited(value = "instance.override", priority = WritePriority.INCIDENT)
    ResponseEntity<BulkResult> override(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestBody OverrideRequest request) {
        InstanceAction action = new InstanceAction.Overrule(read(caller, request));
        return done(caller, actions.apply(caller, InstanceKey.of(namespace, service, id), action));
    }

    @DeleteMapping("/services/{service}/instances/{id}/override")
    @RequiresRole(Role.EDITOR)
    @Audited(value = "instance.release", priority = WritePriority.INCIDENT)
    ResponseEntity<BulkResult> release(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestParam(required = false) @Nullable String only) {
        Part part = switch (only) {
            case null -> Part.ALL;
            case "status" -> Part.STATUS;
            case "weight" -> Part.WEIGHT;
            default -> throw ProblemException.invalidArgument("only", only, "status or weight");
        };
        return done(caller,
                actions.apply(caller, InstanceKey.of(namespace, service, id), new InstanceAction.Release(part)));
    }

    @GetMapping("/services/{service}/overrides")
    @RequiresRole(Role.READER)
    ResponseEntity<Page<RememberedOverride>> remembered(Caller caller, @PathVariable String namespace,
            @PathVariable String service, ReadOptions options) {
        ServiceKey key = new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(new Page<>(revision,
                actions.remembered(caller, key).stream().map(RegistryRecords::remembered).toList(), null));
    }

    @PostMapping(path = "/instances/actions", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited(value = "instance.bulk", priority = WritePriority.INCIDENT)
    ResponseEntity<BulkResult> bulk(Caller caller, @PathVariable String namespace, @RequestBody BulkRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        InstanceFilter filter = chosen(where, request);
        InstanceAction action = action(caller, request);
        if (!Boolean.TRUE.equals(request.preview())) {
            String reason = request.reason();
            return done(caller, actions.applyToAll(caller, where, filter, action), reason == null ? "" : reason);
        }
        AuditContext.preview("instance.preview");
        Changes changes = actions.preview(caller, where, filter, action);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(changes.revision()))
                .body(RegistryRecords.changes(changes, true));
    }

    private static InstanceFilter chosen(NamespaceName namespace, BulkRequest request) {
        String text = request.filter();
        List<String> ids = request.ids();
        String service = request.service();
        if (text == null && ids == null) {
            throw ProblemException.invalidArgument("filter", null,
                    "which instances, such as service == \"orders\", or service and ids");
        }
        InstanceFilter filter = text == null ? InstanceFilter.EVERY : InstanceFilter.parse("filter", text);
        if (ids == null) {
            if (service != null) {
                throw ProblemException.invalidArgument("service", service, "none without ids; a filter may name it");
            }
            return filter;
        }
        if (ids.size() > OperatorActions.MAX_INSTANCES) {
            throw ProblemException.invalidArgument("ids", ids.size() + " ids",
                    "at most " + OperatorActions.MAX_INSTANCES + " ids");
        }
        if (service == null) {
            throw ProblemException.invalidArgument("service", null, "the service that has the instances of ids");
        }
        return new InstanceFilter.Listed(new ServiceKey(namespace, new ServiceName(service)),
                ids.stream().map(InstanceId::new).collect(Collectors.toSet()), filter);
    }

    private ResponseEntity<BulkResult> done(Caller caller, Changes changes) {
        return done(caller, changes, "");
    }

    private ResponseEntity<BulkResult> done(Caller caller, Changes changes, String reason) {
        audit.record(caller, changes, reason);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(changes.revision()))
                .body(RegistryRecords.changes(changes, false));
    }

    private InstanceAction action(Caller caller, BulkRequest request) {
        BulkAction action = request.action();
        OverrideRequest override = request.override();
        boolean says = action == BulkAction.OVERRIDE || action == BulkAction.AMEND;
        if (override != null && !says) {
            throw ProblemException.invalidArgument("override", null, "none unless the action is override or amend");
        }
        String reason = request.reason();
        if (reason != null && says) {
            throw ProblemException.invalidArgument("reason", reason, "none beside an override, which has its own");
        }
        if (reason != null && reason.length() > OperatorOverride.MAX_REASON_CHARACTERS) {
            throw ProblemException.invalidArgument("reason", reason,
                    "at most " + OperatorOverride.MAX_REASON_CHARACTERS + " characters");
        }
        return switch (action) {
            case OVERRIDE -> new InstanceAction.Overrule(read(caller, override));
            case AMEND -> new InstanceAction.Amend(read(caller, override));
            case RELEASE -> new InstanceAction.Release();
            case RELEASE_STATUS -> new InstanceAction.Release(Part.STATUS);
            case RELEASE_WEIGHT -> new InstanceAction.Release(Part.WEIGHT);
            case REMOVE -> new InstanceAction.Remove();
            case null ->
                throw ProblemException.invalidArgument("action", null,
                        "one of override, amend, release, release_status, release_weight, remove");
        };
    }

    private OperatorOverride read(Caller caller, @Nullable OverrideRequest sent) {
        if (sent == null) {
            throw ProblemException.invalidArgument("override", null, "the values to override");
        }
        dev.roster.api.registry.InstanceStatus status = sent.status();
        String reason = sent.reason();
        return new OperatorOverride(status == null ? null : RegistrationReader.read(status), sent.weight(),
                Objects.requireNonNullElse(sent.metadata(), Map.of()), reason == null ? "" : reason, caller.name(),
                clock.instant());
    }
}
