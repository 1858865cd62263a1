package dev.roster.server.api.registry;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceLease;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.registry.Discovery;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceCatalog.Registered;
import dev.roster.server.registry.SharedLease;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Direct;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** One instance of a service. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}/instances/{id}")
final class InstanceController {
    private final ServiceCatalog catalog;
    private final Discovery discovery;
    private final ReadFence fence;

    InstanceController(ServiceCatalog catalog, Discovery discovery, ReadFence fence) {
        this.discovery = discovery;
        this.catalog = catalog;
        this.fence = fence;
    }

    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @Direct
    @Audited("instance.register")
    ResponseEntity<Instance> register(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestBody InstanceRegistration registration,
            @RequestHeader(name = InstanceLease.HEADER, required = false) @Nullable String lease) {
        Registered registered = catalog.register(caller, InstanceKey.of(namespace, service, id),
                RegistrationReader.read(registration), lease == null ? null : SharedLease.of(caller, lease));
        ResponseEntity.BodyBuilder response = ResponseEntity
                .status(registered.replaced() ? HttpStatus.OK : HttpStatus.CREATED);
        if (lease != null && registered.shared()) {
            response.header(InstanceLease.HEADER, lease);
        }
        return response.header(RevisionHeader.NAME, Long.toString(registered.instance().revision()))
                .body(RegistryRecords.instance(registered.instance()));
    }

    @PutMapping("/heartbeat")
    @RequiresRole(Role.APPLICATION)
    @Direct
    @NotAudited(because = "instances do it all the time")
    ResponseEntity<Void> renew(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id) {
        catalog.renew(caller, InstanceKey.of(namespace, service, id));
        return ResponseEntity.noContent().build();
    }

    @DeleteMapping
    @RequiresRole(Role.APPLICATION)
    @Direct
    @Audited(value = "instance.deregister", priority = WritePriority.INCIDENT)
    ResponseEntity<Void> deregister(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id,
            @RequestHeader(name = InstanceLease.HEADER, required = false) @Nullable String lease) {
        InstanceKey key = InstanceKey.of(namespace, service, id);
        long revision = lease == null
                ? catalog.deregister(caller, key)
                : catalog.sharedLeases().deregister(caller, lease, key);
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(revision)).build();
    }

    @GetMapping
    @RequiresRole(Role.READER)
    ResponseEntity<Instance> get(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, ReadOptions options) {
        InstanceKey key = InstanceKey.of(namespace, service, id);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(revision))
                .body(RegistryRecords.instanceFor(caller, discovery.inspect(caller, key)));
    }
}
