package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.server.api.wire.GrayRecords;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.gray.GrayRelease.GrayEvent.Kind;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.config.gray.Trial;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Batchable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The gray releases of an item. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/configs/{item}/gray-releases")
final class GrayController {
    private final GrayReleases releases;
    private final GrayWarnings warnings;
    private final GrayAnalysis analysis;
    private final ConfigReleases items;
    private final ReadFence fence;

    GrayController(GrayReleases releases, GrayWarnings warnings, GrayAnalysis analysis, ConfigReleases items,
            ReadFence fence) {
        this.releases = releases;
        this.warnings = warnings;
        this.analysis = analysis;
        this.items = items;
        this.fence = fence;
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("config.gray-release-start")
    ResponseEntity<GrayRelease> start(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody GrayReleaseRequest request) {
        ItemKey key = ConfigController.key(namespace, item);
        GrayPlan plan = GrayRecords.plan(request);
        Long changeSet = request.changeSet();
        if (changeSet == null) {
            Publication publication = PublicationReader.publication("", request.format(), request.content(),
                    request.comment());
            return changed(caller, HttpStatus.CREATED, VersionTag.change(ifMatch, current(caller, key),
                    seen -> releases.start(caller, key, seen, publication, plan)));
        }
        if (request.format() != null || request.content() != null || request.comment() != null) {
            throw ProblemException.invalidArgument("changeSet", changeSet,
                    "either a change set or format, content and comment");
        }
        ChangeSetKey set = ChangeSetController.key(namespace, changeSet);
        return changed(caller, HttpStatus.CREATED, VersionTag.change(ifMatch, current(caller, key),
                seen -> releases.start(caller, key, seen, set, plan)));
    }

    private Supplier<@Nullable Long> current(Caller caller, ItemKey key) {
        return () -> items.findRelease(caller, key).map(release -> release.entry().version()).orElse(null);
    }

    /** There are few, so the list is not paged. */
    @GetMapping
    @Batchable
    @RequiresRole(Role.READER)
    ResponseEntity<Page<GrayRelease>> list(Caller caller, @PathVariable String namespace, @PathVariable String item,
            ReadOptions options) {
        ItemKey key = ConfigController.key(namespace, item);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(revision))
                .body(new Page<>(revision, releases.list(caller, key).stream()
                        .map(release -> describe(caller, release))
                        .toList(), null));
    }

    @GetMapping("/{version}")
    @Batchable
    @RequiresRole(Role.READER)
    ResponseEntity<GrayRelease> get(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @PathVariable long version, ReadOptions options) {
        ItemKey key = ConfigController.key(namespace, item);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return answer(caller, HttpStatus.OK, revision, releases.get(caller, key, version));
    }

    @PostMapping(path = "/{version}/actions", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited(value = "config.gray-release-action", priority = WritePriority.INCIDENT)
    ResponseEntity<GrayRelease> act(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @PathVariable long version,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody GrayActionRequest request) {
        AuditContext.addToTarget("step", request.action());
        ItemKey key = ConfigController.key(namespace, item);
        return changed(caller, HttpStatus.OK, VersionTag.changeSeen(
                ifMatch == null && request.action() == GrayActionRequest.Action.ABORT ? "*" : ifMatch,
                () -> releases.get(caller, key, version).number(), seen -> act(caller, key, version, seen, request)));
    }

    private dev.roster.server.config.gray.GrayRelease act(Caller caller, ItemKey key, long version, long seen,
            GrayActionRequest request) {
        String comment = request.comment();
        return switch (request.action()) {
            case PAUSE -> releases.pause(caller, key, version, seen, comment);
            case RESUME -> releases.resume(caller, key, version, seen, comment);
            case ADVANCE -> releases.advance(caller, key, version, seen, comment);
            case PROMOTE -> releases.promote(caller, key, version, seen, comment);
            case ABORT -> releases.abort(caller, key, version, seen, comment);
            case null -> throw ProblemException.invalidArgument("action", null,
                    "one of pause, resume, advance, promote, abort");
        };
    }

    /** The entity tag is the number that changes must match; it does not change with the reports of applications. */
    private ResponseEntity<GrayRelease> answer(Caller caller, HttpStatus status, long revision,
            dev.roster.server.config.gray.GrayRelease release) {
        return ResponseEntity.status(status)
                .header(RevisionHeader.NAME, Long.toString(revision))
                .header(HttpHeaders.ETAG, VersionTag.of(release.number()))
                .body(describe(caller, release));
    }

    private GrayRelease describe(Caller caller, dev.roster.server.config.gray.GrayRelease release) {
        Trial trial = releases.trial(release);
        return GrayRecords.release(caller, trial, warnings, analysis.of(caller, trial),
                releases.together(caller, release).stream().map(one -> one.item().name().value()).toList(),
                Stream.of(GrayActionRequest.Action.values())
                        .filter(action -> releases.allows(caller, release, switch (action) {
                            case PAUSE -> Kind.PAUSED;
                            case RESUME -> Kind.RESUMED;
                            case ADVANCE -> Kind.ADVANCED;
                            case PROMOTE -> Kind.PROMOTED;
                            case ABORT -> Kind.ABORTED;
                        })).toList());
    }

    private ResponseEntity<GrayRelease> changed(Caller caller, HttpStatus status,
            dev.roster.server.config.gray.GrayRelease release) {
        return answer(caller, status, fence.current(), release);
    }
}
