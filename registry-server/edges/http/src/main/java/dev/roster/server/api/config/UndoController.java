package dev.roster.server.api.config;

import dev.roster.api.config.UndoNote;
import dev.roster.api.config.UndoReason;
import dev.roster.api.config.UndoRequest;
import dev.roster.api.config.UndoResolution;
import dev.roster.api.config.UndoResult;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.undo.UndoOptions;
import dev.roster.server.config.undo.Undone;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Reverts change sets and versions, and restores applications and namespaces to a time. */
@RestController
final class UndoController {

    private final Undos undos;
    private final Previews previews;

    UndoController(Undos undos, Previews previews) {
        this.undos = undos;
        this.previews = previews;
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-undos", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Confirmable
    @Audited(value = "config.undo", priority = WritePriority.INCIDENT)
    ResponseEntity<UndoResult> undo(Caller caller, @PathVariable String namespace, @RequestBody UndoRequest request) {
        AuditContext.addToTarget("changeSet", request.changeSet());
        AuditContext.addToTarget("application", request.application());
        AuditContext.addToTarget("at", request.at());
        AuditContext.addToTarget("versions", request.versions());
        UndoResolution conflicts = request.conflicts();
        UndoOptions options = new UndoOptions(Boolean.TRUE.equals(request.preview()), request.revision(),
                conflicts == null ? null : UndoOptions.Resolution.valueOf(conflicts.name()),
                Boolean.TRUE.equals(request.restoreSecrets()), Boolean.TRUE.equals(request.enableFlags()),
                request.comment(),
                request.emergency());
        if (options.preview()) {
            AuditContext.preview("config.preview-undo");
        }
        Undone undone = undo(caller, namespace, request, options);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(undone.revision()))
                .body(new UndoResult(undone.revision(), undone.review(), undone.changeSet(),
                        Previews.changes(undone.changes()),
                        notes(undone.conflicts()), notes(undone.kept()),
                        options.preview() ? previews.rejections(caller, undone.changes()) : List.of(),
                        Previews.orNull(previews.deletions(undone.changes().stream()
                                .filter(one -> options.preview() && one.after() == null).map(ItemDifference::item))),
                        options.preview() ? companions(caller, namespace, request.versions()) : null));
    }

    private @Nullable Map<String, Long> companions(Caller caller, String namespace,
            @Nullable Map<String, List<Long>> versions) {
        if (versions == null || versions.values().stream().mapToInt(List::size).sum() != 1) {
            return null;
        }
        Map.Entry<String, List<Long>> only = versions.entrySet().iterator().next();
        Map<String, Long> others = undos.companions(caller, ConfigController.key(namespace, only.getKey()),
                only.getValue().getFirst());
        return others.isEmpty() ? null : others;
    }

    private Undone undo(Caller caller, String namespace, UndoRequest request, UndoOptions options) {
        Long changeSet = request.changeSet();
        Instant at = request.at();
        Map<String, List<Long>> versions = request.versions();
        if (versions != null) {
            if (changeSet != null || at != null || request.application() != null) {
                throw ProblemException.invalidArgument("versions", versions.size() + " items",
                        "either versions, changeSet or at");
            }
            return undos.revert(caller, new NamespaceName(namespace), versions, options);
        }
        if (changeSet != null && at == null && request.application() == null) {
            return undos.revert(caller, ChangeSetController.key(namespace, changeSet), options);
        }
        if (changeSet != null || at == null) {
            throw ProblemException.invalidArgument(changeSet == null ? "at" : "changeSet", changeSet,
                    "either changeSet, or a time such as 2026-01-31T14:05:00Z in at, with or without application");
        }
        NamespaceName where = new NamespaceName(namespace);
        return undos.restore(caller, where, request.application(), at, options);
    }

    static List<UndoNote> notes(List<ItemUndo.Note> notes) {
        return notes.stream()
                .map(one -> new UndoNote(one.item().value(), one.name(), UndoReason.valueOf(one.reason().name())))
                .toList();
    }
}
