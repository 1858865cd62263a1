package dev.roster.server.api.registry;

import dev.roster.server.registry.HeldInstances;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.CrashDetector;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports about the stream of an instance that a member cannot see for itself. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}/instances/{id}/connection")
final class ConnectionController {
    private final CrashDetector detector;
    private final HeldInstances held;

    ConnectionController(CrashDetector detector, HeldInstances held) {
        this.detector = detector;
        this.held = held;
    }

    @PutMapping("/heartbeat")
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "it is only a sign of life")
    ResponseEntity<Void> reportAlive(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestParam(defaultValue = "false") boolean hold) {
        InstanceKey instance = InstanceKey.of(namespace, service, id);
        detector.reportAlive(caller, instance);
        if (hold) {
            held.hold(caller, instance);
        }
        return ResponseEntity.noContent().build();
    }

    @DeleteMapping
    @RequiresRole(Role.APPLICATION)
    @Audited("instance.disconnected")
    ResponseEntity<Void> reportClosed(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id) {
        detector.reportClosed(caller, InstanceKey.of(namespace, service, id));
        return ResponseEntity.noContent().build();
    }
}
