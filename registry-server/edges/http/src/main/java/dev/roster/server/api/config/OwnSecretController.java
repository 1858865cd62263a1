package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.secrets.NamedSecret;
import dev.roster.api.secrets.SecretChangeRequest;
import dev.roster.api.secrets.SecretChanged;
import dev.roster.api.secrets.SecretMoveRequest;
import dev.roster.api.secrets.SecretMoved;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.changeset.SecretChanges;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The secrets of Roster's own store. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class OwnSecretController {

    private final SecretChanges secrets;
    private final ReadFence fence;

    OwnSecretController(SecretChanges secrets, ReadFence fence) {
        this.secrets = secrets;
        this.fence = fence;
    }

    @GetMapping("/secrets")
    @RequiresRole(Role.READER)
    ResponseEntity<Page<NamedSecret>> list(Caller caller, @PathVariable String namespace, PageQuery page,
            ReadOptions options) {
        Cursor cursor = page.cursor();
        long revision = fence.await(options.linearizable(),
                Math.max(options.minRevision(), cursor == null ? 0 : cursor.revision()));
        List<NamedSecret> rest = secrets.list(caller, new NamespaceName(namespace)).stream()
                .filter(one -> cursor == null || one.path().compareTo(cursor.after()) > 0).toList();
        List<NamedSecret> shown = rest.subList(0, Math.min(rest.size(), page.limit()));
        return ok(revision, new Page<>(revision, shown,
                shown.size() < rest.size() ? new Cursor(revision, shown.getLast().path()).encode() : null));
    }

    @PostMapping(path = "/secret-changes", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited(value = "secret.set", priority = WritePriority.INCIDENT)
    ResponseEntity<SecretChanged> change(Caller caller, @PathVariable String namespace,
            @RequestBody SecretChangeRequest request) {
        Optional.ofNullable(request.action())
                .ifPresent(action -> AuditContext.rename("secret." + action.name().toLowerCase(Locale.ROOT)));
        SecretChanged changed = secrets.change(caller, new NamespaceName(namespace), request);
        return ok(fence.current(), changed);
    }

    @PostMapping(path = "/secret-moves", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("secret.move")
    ResponseEntity<SecretMoved> move(Caller caller, @PathVariable String namespace,
            @RequestBody SecretMoveRequest request) {
        SecretMoved moved = secrets.move(caller, new NamespaceName(namespace), request);
        return ok(fence.current(), moved);
    }

    private static <T> ResponseEntity<T> ok(long revision, T body) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(body);
    }
}
