package dev.roster.server.api.config;

import dev.roster.api.config.EnvironmentSpecific;
import dev.roster.api.config.EnvironmentSpecificRequest;
import dev.roster.api.config.PromotionComparison;
import dev.roster.api.config.PromotionRequest;
import dev.roster.api.config.PromotionResult;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.effective.Target;
import dev.roster.server.config.promotion.Differences;
import dev.roster.server.config.promotion.Promoted;
import dev.roster.server.config.promotion.Promotions;
import dev.roster.server.config.promotion.Route;
import dev.roster.server.config.promotion.Selection;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Promotes configuration into a namespace, and manages the properties that promotions leave alone. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class PromotionController {
    private final Promotions promotions;
    private final SpecificProperties specific;
    private final ReadFence fence;
    private final Previews previews;

    PromotionController(Promotions promotions, SpecificProperties specific, ReadFence fence, Previews previews) {
        this.previews = previews;
        this.promotions = promotions;
        this.specific = specific;
        this.fence = fence;
    }

    @GetMapping("/config-promotions/comparison")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<PromotionComparison> compare(Caller caller, @PathVariable String namespace,
            @RequestParam String from, @RequestParam(required = false) @Nullable String application,
            @RequestParam(defaultValue = "") String fromProfiles,
            @RequestParam(required = false) @Nullable String toProfiles,
            @RequestParam(defaultValue = "false") boolean byProperty, ReadOptions options) {
        Route route = route(from, namespace, application, EffectiveController.profiles(fromProfiles),
                toProfiles == null ? null : EffectiveController.profiles(toProfiles));
        fence.await(options.linearizable(), options.minRevision());
        Differences found = promotions.compare(caller, route, byProperty);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(found.revision()))
                .body(PromotionRecords.comparison(found));
    }

    @PostMapping(path = "/config-promotions", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @Heavy
    @Audited("config.promote")
    ResponseEntity<PromotionResult> promote(Caller caller, @PathVariable String namespace,
            @RequestBody PromotionRequest request) {
        AuditContext.addToTarget("from", request.from());
        boolean isPreview = Boolean.TRUE.equals(request.preview());
        boolean onlyFiles = request.branch() == null && Boolean.TRUE.equals(request.files());
        if (isPreview || onlyFiles) {
            AuditContext.preview("config.preview-promotion");
        }
        Route route = route(request.from(), namespace, request.application(),
                names("fromProfiles", request.fromProfiles()),
                request.toProfiles() == null ? null : names("toProfiles", request.toProfiles()));
        Selection selection = new Selection(request.revision(), names("properties", request.properties()),
                names("items", request.items()).stream().map(ItemName::new).toList(),
                Boolean.TRUE.equals(request.enableFlags()), Boolean.TRUE.equals(request.includeSecrets()));
        String subject = request.application() == null ? "items" : request.application();
        String title = "Promote " + subject + " from " + route.from();
        About about = new About(Objects.requireNonNullElse(request.title(),
                title.substring(0, Math.min(title.length(), About.MAX_TITLE))), request.description());
        Promoted promoted;
        if (isPreview) {
            promoted = promotions.preview(caller, route, selection);
        } else if (onlyFiles) {
            promoted = promotions.propose(caller, route, selection, null, about.title());
        } else if (request.branch() != null) {
            AuditContext.rename("config.push-branch");
            AuditContext.addToTarget("branch", request.branch());
            promoted = promotions.propose(caller, route, selection, request.branch(), about.title());
        } else {
            promoted = promotions.promote(caller, route, selection, about);
        }
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(fence.current()))
                .body(PromotionRecords.result(promoted, previews.rejections(caller, promoted.drafts().stream()
                        .flatMap(draft -> Stream.ofNullable(draft.after())
                                .map(after -> new MissingProperties.Document(new ItemKey(route.to(), draft.item()),
                                        draft.format(), after)))),
                        previews.deletions(
                                promoted.drafts().stream().filter(draft -> isPreview && draft.after() == null)
                                        .map(draft -> new ItemKey(route.to(), draft.item())))));
    }

    @GetMapping("/configs/{item}/environment-specific")
    @RequiresRole(Role.READER)
    ResponseEntity<EnvironmentSpecific> getSpecific(Caller caller, @PathVariable String namespace,
            @PathVariable String item, ReadOptions options) {
        ItemKey key = ConfigController.key(namespace, item);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(new EnvironmentSpecific(specific.get(caller, key)));
    }

    @PostMapping(path = "/configs/{item}/environment-specific", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("config.mark-environment-specific")
    ResponseEntity<EnvironmentSpecific> changeSpecific(Caller caller, @PathVariable String namespace,
            @PathVariable String item, @RequestBody EnvironmentSpecificRequest request) {
        List<String> marked = specific.change(caller, ConfigController.key(namespace, item),
                names("add", request.add()), names("remove", request.remove()));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(fence.current()))
                .body(new EnvironmentSpecific(marked));
    }

    private static Route route(@Nullable String from, String to, @Nullable String application,
            List<String> fromProfiles, @Nullable List<String> toProfiles) {
        NamespaceName target = new NamespaceName(to);
        NamespaceName source = source(from);
        if (application == null && !(fromProfiles.isEmpty() && (toProfiles == null || toProfiles.isEmpty()))) {
            throw ProblemException.invalidArgument("application", null, "the application that has these profiles");
        }
        return new Route(source, target, application == null
                ? null
                : new Route.Application(new Target(source, application, active(fromProfiles)), new Target(target,
                        application, active(Objects.requireNonNullElse(toProfiles, fromProfiles)))));
    }

    /** Spring's default profile stands for none: properties must not be written to items named after it. */
    private static List<String> active(List<String> profiles) {
        return profiles.equals(List.of("default")) ? List.of() : profiles;
    }

    private static NamespaceName source(@Nullable String from) {
        try {
            return new NamespaceName(Objects.requireNonNullElse(from, ""));
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument("from", from, "a namespace: " + e.expected());
        }
    }

    private static List<String> names(String field, @Nullable List<String> names) {
        if (names != null && names.stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalidArgument(field, null, "a list of names");
        }
        return Objects.requireNonNullElse(names, List.of());
    }
}
