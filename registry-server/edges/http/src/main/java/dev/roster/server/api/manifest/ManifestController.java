package dev.roster.server.api.manifest;

import dev.roster.api.manifest.ApplyRequest;
import dev.roster.api.manifest.ApplyResult;
import dev.roster.api.manifest.ManifestFiles;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.manifest.Manifests;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports, previews and applies manifests. The feature checks the caller's rights on each object. */
@RestController
@RequestMapping("/api/v1/manifests")
final class ManifestController {

    private final Manifests manifests;
    private final ReadFence fence;

    ManifestController(Manifests manifests, ReadFence fence) {
        this.manifests = manifests;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    ManifestFiles export(Caller caller, @RequestParam(required = false) @Nullable String namespace) {
        return manifests.export(caller, namespace == null ? null : new NamespaceName(namespace));
    }

    @PostMapping(path = "/preview", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @NotAudited(because = "it changes nothing")
    ApplyResult preview(Caller caller, @RequestBody ApplyRequest request) {
        return manifests.preview(caller, request);
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Confirmable
    @Audited("manifest.apply")
    ApplyResult apply(Caller caller, @RequestBody ApplyRequest request, HttpServletResponse response) {
        ApplyResult result = manifests.apply(caller, request);
        RevisionHeader.set(response, fence.current());
        return result;
    }
}
