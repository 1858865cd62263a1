package dev.roster.server.api.config;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.QueryFlag;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Deletes an item, or previews that. */
@RestController
final class ItemDeletionController {
    private final ConfigReleases releases;
    private final Deletions deletions;
    private final ReadFence fence;

    ItemDeletionController(ConfigReleases releases, Deletions deletions, ReadFence fence) {
        this.releases = releases;
        this.deletions = deletions;
        this.fence = fence;
    }

    @DeleteMapping("/api/v1/namespaces/{namespace}/configs/{item}")
    @RequiresRole(Role.EDITOR)
    @Confirmable
    @Audited(value = "config.delete", priority = WritePriority.MAKING_ROOM)
    ResponseEntity<Deletion> delete(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestParam(required = false) @Nullable String preview) {
        ItemKey key = ConfigController.key(namespace, item);
        if (QueryFlag.read("preview", preview)) {
            AuditContext.preview("config.preview-delete");
            caller.require(Role.EDITOR, key.place());
            long revision = fence.await(true, 0);
            var _ = releases.getRelease(caller, key);
            return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                    .body(releases.deletion(key).withRestorableUntil(deletions.restorableUntil()));
        }
        ReleaseEntry deletion = VersionTag.change(ifMatch,
                () -> releases.findRelease(caller, key).map(release -> release.entry().version()).orElse(null),
                seen -> releases.delete(caller, key, seen));
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(deletion.revision())).build();
    }
}
