package dev.roster.server.api.flags;

import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.flags.FlagStateRequest;
import dev.roster.api.flags.FlagUsesRequest;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.rollout.flags.FlagCatalog;
import dev.roster.server.rollout.flags.FlagSwitch;
import dev.roster.server.rollout.flags.FlagUses;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists flags, switches them and takes usage reports. Definitions are published as configuration items. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class FlagController {
    private final FlagCatalog catalog;
    private final FlagSwitch states;
    private final FlagUses uses;
    private final ReadFence fence;

    FlagController(FlagCatalog catalog, FlagSwitch states, FlagUses uses, ReadFence fence) {
        this.catalog = catalog;
        this.states = states;
        this.uses = uses;
        this.fence = fence;
    }

    @GetMapping("/flags")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<FeatureFlags> list(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") String set, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "false") boolean stale, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "100") int limit, ReadOptions options) {
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(catalog.list(caller, new NamespaceName(namespace),
                        new FlagCatalog.Query(set, q, stale, offset, limit)));
    }

    @PutMapping(path = "/flag-sets/{set}/flags/{flag}/state", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited(value = "flag.switch", priority = WritePriority.KILL_SWITCH)
    ResponseEntity<Void> setState(Caller caller, @PathVariable String namespace, @PathVariable String set,
            @PathVariable String flag, @RequestBody FlagStateRequest request) {
        if (request.enabled() != null) {
            AuditContext.addToTarget("step", request.enabled() ? "enable" : "disable");
        }
        long revision = states.set(caller, new NamespaceName(namespace), set, FlagSet.fromSegment(flag), request);
        ResponseEntity.HeadersBuilder<?> response = ResponseEntity.noContent().header(RevisionHeader.NAME,
                Long.toString(revision));
        states.stagedAt(new NamespaceName(namespace), set, revision)
                .ifPresent(version -> response.header("Roster-Gray-Release", Long.toString(version)));
        return response.build();
    }

    @PostMapping(path = "/flag-sets/{set}/uses", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @NotAudited(because = "applications report every minute")
    ResponseEntity<Void> reportUses(Caller caller, @PathVariable String namespace, @PathVariable String set,
            @RequestBody FlagUsesRequest request) {
        uses.report(caller, new NamespaceName(namespace), set, request.flags());
        return ResponseEntity.noContent().build();
    }
}
