package dev.roster.server.api.registry;

import dev.roster.api.registry.InstanceLease;
import dev.roster.api.registry.InstanceLeaseRequest;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.SharedLeases;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Direct;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The lease that the instances of one process share. Registrations create it. */
@RestController
@RequestMapping("/api/v1/instance-leases/{lease}")
final class InstanceLeaseController {
    private final SharedLeases leases;

    InstanceLeaseController(ServiceCatalog catalog) {
        this.leases = catalog.sharedLeases();
    }

    @PutMapping(path = "/heartbeat", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(value = Role.APPLICATION, anywhere = true)
    @Direct
    @NotAudited(because = "instances do it all the time")
    InstanceLease renew(Caller caller, @PathVariable String lease, @RequestBody InstanceLeaseRequest heartbeat) {
        SharedLeases.Renewed renewed = leases.renew(caller, lease, heartbeat.digest());
        List<InstanceKey> instances = renewed.instances();
        return new InstanceLease(renewed.digest(), renewed.count(),
                instances == null ? null : instances.stream().map(RegistryRecords::name).toList());
    }

    @DeleteMapping
    @RequiresRole(value = Role.APPLICATION, anywhere = true)
    @Audited(value = "instance.deregister", priority = WritePriority.INCIDENT)
    ResponseEntity<Void> end(Caller caller, @PathVariable String lease) {
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(leases.end(caller, lease))).build();
    }
}
