package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigClient;
import dev.roster.api.config.ConfigHint;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.PublishedConfig;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.config.UndeleteRequest;
import dev.roster.server.api.wire.ClientReader;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigReleases.Published;
import dev.roster.server.config.ConfigView.ItemPage;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Batchable;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.Direct;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.HeavyCalls;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.QueryFlag;
import dev.roster.server.web.RawBodyFilter;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads and changes the current items of a namespace. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/configs")
final class ConfigController {
    private final ConfigReleases releases;
    private final GrayReleases grays;
    private final ReadFence fence;
    private final ShownReleases shown;
    private final DocumentShortcut shortcut;
    private final HeavyCalls heavy;
    private final ConfigChecks checks;

    ConfigController(ConfigReleases releases, GrayReleases grays, ReadFence fence, ShownReleases shown,
            DocumentShortcut shortcut, HeavyCalls heavy, ConfigChecks checks) {
        this.checks = checks;
        this.heavy = heavy;
        this.shortcut = shortcut;
        this.shown = shown;
        this.releases = releases;
        this.grays = grays;
        this.fence = fence;
    }

    @PutMapping(path = "/{item}", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Direct
    @Audited("config.publish")
    ResponseEntity<PublishedConfig> publish(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestHeader(name = HttpHeaders.IF_NONE_MATCH, required = false) @Nullable String ifNoneMatch,
            @RequestBody PublishRequest request) throws Exception {
        ItemKey key = key(namespace, item);
        String content = request.content();
        // For most documents a thread handoff would cost more than the work itself.
        return content != null && releases.isLight(key, content)
                ? publish(caller, key, ifMatch, ifNoneMatch, request)
                : heavy.call(caller, () -> publish(caller, key, ifMatch, ifNoneMatch, request));
    }

    private ResponseEntity<PublishedConfig> publish(Caller caller, ItemKey key, @Nullable String ifMatch,
            @Nullable String ifNoneMatch, PublishRequest request) {
        Publication publication = PublicationReader.publication("", request.format(), request.content(),
                request.comment());
        Emergency emergency = Emergency.of(caller, key.namespace(), request.emergency(), 0);
        Published published = VersionTag.publish(ifMatch, ifNoneMatch, current(caller, key),
                expected -> releases
                        .apply(caller, List.of(new ItemChange.Publish(key, publication, expected)), emergency)
                        .getFirst());
        return answer(published.first() ? HttpStatus.CREATED : HttpStatus.OK, caller, published,
                checks.hints(publication, published.release()).stream().map(ConfigRecords::hint).toList());
    }

    private ResponseEntity<PublishedConfig> answer(HttpStatus status, Caller caller, Published published,
            List<ConfigHint> hints) {
        return answer(answer(status, caller, published.release()), published, hints);
    }

    private static ResponseEntity<PublishedConfig> answer(ResponseEntity<ConfigItem> answer, Published published,
            List<ConfigHint> hints) {
        PublishedConfig body = PublishedConfig.of(Objects.requireNonNull(answer.getBody()), hints,
                UndoController.notes(published.kept()));
        return ResponseEntity.status(answer.getStatusCode()).headers(answer.getHeaders())
                .body(published.release().entry().action() == ReleaseEntry.Action.STAGED ? body.asStaged() : body);
    }

    /** {@link RawBodyFilter} labels every raw document as text; the header keeps the media type that was sent. */
    @PutMapping(path = "/{item}", consumes = MediaType.TEXT_PLAIN_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("config.publish")
    ResponseEntity<PublishedConfig> publishRaw(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestHeader(name = HttpHeaders.IF_NONE_MATCH, required = false) @Nullable String ifNoneMatch,
            RawDocument document, InputStream body, HttpServletRequest request) throws Exception {
        ItemKey key = key(namespace, item);
        return publish(caller, namespace, item, ifMatch, ifNoneMatch, document.request(item, RawBodyFilter.read(body),
                request.getHeader(HttpHeaders.CONTENT_TYPE), () -> {
                    // A lagging member could otherwise change the item's format.
                    fence.await(true, 0);
                    return releases.findRelease(caller, key);
                }));
    }

    @PostMapping(path = "/{item}/rollback", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited(value = "config.rollback", priority = WritePriority.INCIDENT)
    ResponseEntity<PublishedConfig> rollBack(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody RollbackRequest request) {
        ItemKey key = key(namespace, item);
        long toVersion = PublicationReader.toVersion("", request.toVersion());
        Function<@Nullable Long, ItemChange> change = seen -> new ItemChange.RollBack(key, seen, toVersion,
                request.comment(),
                new ItemUndo.Options(Boolean.TRUE.equals(request.restoreSecrets()),
                        Boolean.TRUE.equals(request.enableFlags()), false));
        if (Boolean.TRUE.equals(request.preview())) {
            AuditContext.preview("config.preview-undo");
            // A preview is shown to people, so it has no secret in plain text.
            Published next = VersionTag.change(ifMatch, current(caller, key),
                    seen -> releases.previewApproved(caller, change.apply(seen)));
            return withWarning(answer(shown.answer(HttpStatus.OK, next.release().entry().revision(), caller,
                    next.release(), SecretForm.CIPHER), next, List.of()), next);
        }
        Emergency emergency = Emergency.toUndo(caller, key.namespace(), List.of(key.place()), request.emergency());
        Published made = VersionTag.change(ifMatch, current(caller, key),
                seen -> releases.apply(caller, List.of(change.apply(seen)), emergency).getFirst());
        return withWarning(answer(HttpStatus.OK, caller, made, List.of()), made);
    }

    private ResponseEntity<PublishedConfig> withWarning(ResponseEntity<PublishedConfig> answer, Published next) {
        return ResponseEntity.status(answer.getStatusCode()).headers(answer.getHeaders()).body(Objects
                .requireNonNull(answer.getBody()).withWarning(releases.warning(next.release()).orElse(null)));
    }

    @PostMapping(path = "/{item}/undelete", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited(value = "config.undelete", priority = WritePriority.INCIDENT)
    ResponseEntity<ConfigItem> undelete(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody UndeleteRequest request) {
        ItemKey key = key(namespace, item);
        return answer(HttpStatus.OK, caller, VersionTag.change(ifMatch,
                // A deletion marker is not a current item, so * does not match it (RFC 9110, section 13.1.1).
                () -> "*".equals(ifMatch)
                        ? null
                        : releases.listVersions(caller, key, 1, null).versions().getFirst().version(),
                seen -> releases.undelete(caller, key, seen, request.comment())));
    }

    private Supplier<@Nullable Long> current(Caller caller, ItemKey key) {
        return () -> releases.findRelease(caller, key).map(release -> release.entry().version()).orElse(null);
    }

    /**
     * Spring returns 304 automatically when {@code If-None-Match} matches the entity tag. A client that identifies
     * itself gets the version that a gray release selects for it, with that version's entity tag.
     */
    @GetMapping("/{item}")
    @Batchable
    @RequiresRole(Role.READER)
    @RespondsWith(ConfigItem.class)
    ResponseEntity<?> get(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestParam(required = false) @Nullable String instance,
            @RequestParam(required = false) @Nullable String address,
            @RequestParam(name = "label", required = false) @Nullable List<String> labels,
            @RequestParam(required = false) @Nullable String secrets,
            @RequestParam(required = false) @Nullable Instant at,
            @RequestParam(required = false) @Nullable String raw, ReadOptions options, HttpServletRequest request) {
        boolean isRaw = QueryFlag.read("raw", raw);
        SecretForm wanted = SecretParameter.read(secrets);
        ItemKey key = key(namespace, item);
        boolean unsaid = instance == null && address == null && labels == null;
        GrayClient client = unsaid
                ? GrayClient.UNKNOWN
                : ClientReader.client(new ConfigClient(instance, address, ClientParameters.labels("label", labels)),
                        caller.address());
        long revision = fence.await(options.linearizable(), options.minRevision());
        Release release = at == null ? grays.getRelease(caller, key, client) : releases.getRelease(caller, key, at);
        if (unsaid && wanted == null && at == null && !isRaw) {
            shortcut.remember(request, key);
        }
        ResponseEntity<ConfigItem> answer = shown.answer(HttpStatus.OK, revision, caller, release, wanted);
        if (!isRaw) {
            return answer;
        }
        // Plain text for every format: a browser would render XML as XHTML or SVG.
        return ResponseEntity.ok().headers(answer.getHeaders())
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(Objects.requireNonNull(answer.getBody()).content().getBytes(StandardCharsets.UTF_8));
    }

    @GetMapping
    @RequiresRole(Role.READER)
    ResponseEntity<Page<ConfigSummary>> list(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") String prefix, @RequestParam(defaultValue = "false") boolean deleted,
            PageQuery query, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        ItemPage.Position from = position(query.cursor());
        fence.await(options.linearizable(), from == null
                ? options.minRevision()
                : Math.max(from.revision(), options.minRevision()));
        ItemPage page = deleted
                ? releases.listDeleted(caller, where, prefix, query.limit(), from)
                : releases.listItems(caller, where, prefix, query.limit(), from);
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(page.revision()))
                .body(new Page<>(page.revision(), page.items().stream().map(ConfigRecords::summary).toList(),
                        next(page)));
    }

    static ItemKey key(String namespace, String item) {
        return new ItemKey(new NamespaceName(namespace), new ItemName(item));
    }

    /** The response to a write ends up on screens and in the logs of pipelines, so it never has a secret in plain text. */
    private ResponseEntity<ConfigItem> answer(HttpStatus status, Caller caller, Release release) {
        return shown.answer(status, release.entry().revision(), caller, release, SecretForm.MASKED);
    }

    private static ItemPage.@Nullable Position position(@Nullable Cursor cursor) {
        if (cursor == null) {
            return null;
        }
        try {
            return new ItemPage.Position(cursor.revision(), new ItemName(cursor.after()));
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument("cursor", cursor.encode(), "the nextCursor of the previous page");
        }
    }

    private static @Nullable String next(ItemPage page) {
        return page.more() ? new Cursor(page.revision(), page.items().getLast().item().name().value()).encode() : null;
    }
}
