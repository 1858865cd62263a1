package dev.roster.server.api.config;

import dev.roster.api.config.ChangedConfig;
import dev.roster.api.config.ConfigChanges;
import dev.roster.api.config.ConfigChangesRequest;
import dev.roster.api.config.ConfigPreview;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigReleases.Published;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Changes several items atomically. */
@RestController
final class ChangesController {
    private final ConfigReleases releases;
    private final Previews previews;

    ChangesController(ConfigReleases releases, Previews previews) {
        this.previews = previews;
        this.releases = releases;
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-changes", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Confirmable
    @Audited("config.change-many")
    ResponseEntity<ConfigChanges> change(Caller caller, @PathVariable String namespace,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody ConfigChangesRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        List<ItemChange> changes = PublicationReader.changes(where, request.changes());
        List<Published> made = releases.apply(caller,
                "*".equals(ifMatch) ? changes.stream().map(ChangesController::unread).toList() : changes,
                Emergency.of(caller, where, request.emergency(), 0));
        long revision = made.getFirst().release().entry().revision();
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(revision))
                .body(new ConfigChanges(revision, made.stream().map(ChangesController::changed).toList(),
                        UndoController.notes(made.stream().flatMap(one -> one.kept().stream()).toList())));
    }

    private static ItemChange unread(ItemChange change) {
        return switch (change) {
            case ItemChange.Publish(var item, var document, ItemChange.Expectation.Version(long number)) ->
                new ItemChange.Publish(item, document, new ItemChange.Expectation.Unread(number));
            case ItemChange.Publish(var item, var document, ItemChange.Expectation.Absent()) ->
                new ItemChange.Publish(item, document, new ItemChange.Expectation.Unread(0));
            default -> change;
        };
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-changes/preview", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @NotAudited(because = "nothing is published")
    ConfigPreview preview(Caller authenticated, @PathVariable String namespace,
            @RequestParam(defaultValue = "true") boolean compareSecrets, @RequestBody ConfigChangesRequest request) {
        Caller caller = compareSecrets ? authenticated : authenticated.withoutSecrets();
        NamespaceName where = new NamespaceName(namespace);
        List<ItemDifference> changes = releases
                .preview(caller, PublicationReader.changes(where, request.changes()),
                        Emergency.of(caller, where, request.emergency(), 0))
                .stream()
                .map(next -> releases.difference(caller, next))
                .toList();
        return new ConfigPreview(Previews.changes(changes), previews.rejections(caller, changes));
    }

    private static ChangedConfig changed(Published published) {
        ReleaseEntry entry = published.release().entry();
        return new ChangedConfig(published.release().item().name().value(), ConfigRecords.version(entry));
    }
}
