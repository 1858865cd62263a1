package dev.roster.server.api.registry;

import dev.roster.api.Page;
import dev.roster.api.registry.HostNamespace;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Finds the namespaces that the maintenance of a host concerns. */
@RestController
final class HostController {

    private final HostMaintenances maintenances;
    private final ReadFence fence;

    HostController(HostMaintenances maintenances, ReadFence fence) {
        this.maintenances = maintenances;
        this.fence = fence;
    }

    @GetMapping("/api/v1/hosts/{host}/namespaces")
    @RequiresRole(value = Role.READER, anywhere = true)
    @Heavy
    ResponseEntity<Page<HostNamespace>> namespaces(Caller caller, @PathVariable String host, ReadOptions options) {
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(new Page<>(revision, maintenances.uses(caller, host).stream()
                        .map(use -> new HostNamespace(use.namespace().value(), use.instances(), use.inMaintenance()))
                        .toList(), null));
    }
}
