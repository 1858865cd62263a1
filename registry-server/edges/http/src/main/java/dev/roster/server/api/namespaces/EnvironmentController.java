package dev.roster.server.api.namespaces;

import dev.roster.api.Page;
import dev.roster.api.deletion.Deletion;
import dev.roster.api.environment.Environment;
import dev.roster.api.environment.EnvironmentCopy;
import dev.roster.api.environment.EnvironmentCopyRequest;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.namespaces.EnvironmentDeletions;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.namespaces.copy.EnvironmentCopies;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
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

/** Environments as a whole. The path has no namespace, because admission would reject that of a deleted one. */
@RestController
@RequestMapping("/api/v1/environments")
final class EnvironmentController {
    private final Environments environments;
    private final EnvironmentDeletions deletions;
    private final EnvironmentCopies copies;
    private final ReadFence fence;

    EnvironmentController(Environments environments, EnvironmentDeletions deletions, EnvironmentCopies copies,
            ReadFence fence) {
        this.environments = environments;
        this.deletions = deletions;
        this.copies = copies;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(value = Role.READER, anywhere = true)
    Page<Environment> list(Caller caller, @RequestParam(defaultValue = "false") boolean deleted, ReadOptions options,
            HttpServletResponse response) {
        long revision = fence.await(options.linearizable(), options.minRevision());
        RevisionHeader.set(response, revision);
        return new Page<>(revision,
                environments.list(caller, deleted).stream().map(EnvironmentController::wire).toList(), null);
    }

    @GetMapping("/{environment}")
    @RequiresRole(value = Role.READER, anywhere = true)
    Environment get(Caller caller, @PathVariable String environment, ReadOptions options,
            HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return wire(environments.get(caller, name(environment)));
    }

    @PutMapping("/{environment}")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Audited("environment.put")
    @Confirmable
    ResponseEntity<Environment> put(Caller caller, @PathVariable String environment,
            @RequestBody EnvironmentSettings settings) {
        Environments.Saved saved = environments.put(caller, name(environment), settings);
        return written(saved.created()).body(wire(saved.environment()));
    }

    @PostMapping("/{environment}/copy")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Audited("environment.copy")
    @Confirmable
    @Heavy
    ResponseEntity<EnvironmentCopy> copy(Caller caller, @PathVariable String environment,
            @RequestBody EnvironmentCopyRequest request) {
        AuditContext.addToTarget("from", request.from());
        EnvironmentCopies.Copied copied = copies.copy(caller, name(environment), request);
        boolean created = copied.target().created();
        return written(created).cacheControl(CacheControl.noStore())
                .body(new EnvironmentCopy(wire(copied.target().environment()), !created,
                        copied.items(), copied.leftOut(), copied.tokens().secrets()));
    }

    @DeleteMapping("/{environment}")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Audited(value = "environment.delete", priority = WritePriority.MAKING_ROOM)
    @Confirmable
    ResponseEntity<Deletion> delete(Caller caller, @PathVariable String environment,
            @RequestParam(defaultValue = "false") boolean preview,
            @RequestParam(defaultValue = "false") boolean purge) {
        NamespaceName name = name(environment);
        if (preview) {
            AuditContext.preview("environment.preview-delete");
        }
        Deletion deletion = preview ? deletions.preview(caller, name, purge) : deletions.delete(caller, name, purge);
        return written(false).body(deletion);
    }

    @PostMapping("/{environment}/undelete")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Audited("environment.undelete")
    ResponseEntity<Environment> undelete(Caller caller, @PathVariable String environment) {
        Environment back = wire(deletions.undelete(caller, name(environment)));
        return written(false).body(back);
    }

    private static NamespaceName name(String environment) {
        AuditContext.addToTarget("namespace", environment);
        return new NamespaceName(environment);
    }

    /** A change takes several transactions, so the header has a revision after the last. */
    private ResponseEntity.BodyBuilder written(boolean created) {
        return ResponseEntity.status(created ? HttpStatus.CREATED : HttpStatus.OK).header(RevisionHeader.NAME,
                Long.toString(fence.await(false, 0)));
    }

    private static Environment wire(dev.roster.server.environment.Environment one) {
        var deleted = one.deleted();
        return new Environment(one.name().value(), one.order(), one.production(), one.expiresAt(),
                one.copiesMayTake().stream().sorted().map(extra -> Environment.Extra.valueOf(extra.name())).toList(),
                one.createdAt().equals(Instant.EPOCH) ? null : one.createdAt(), one.createdBy(),
                deleted == null ? null : deleted.at(), deleted == null ? null : deleted.restorableUntil());
    }
}
