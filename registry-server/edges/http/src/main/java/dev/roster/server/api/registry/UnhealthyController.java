package dev.roster.server.api.registry;

import static dev.roster.api.registry.FailingIndicator.MAX_INDICATORS;
import static dev.roster.api.registry.FailingIndicator.MAX_NAME_CHARACTERS;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.UnhealthyRequest;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import java.util.Objects;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports and heartbeats of unhealthy instances. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}/instances/{id}/unhealthy")
final class UnhealthyController {
    private final UnhealthyInstances instances;

    UnhealthyController(UnhealthyInstances instances) {
        this.instances = instances;
    }

    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @Audited("instance.unhealthy")
    ResponseEntity<Instance> report(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id, @RequestBody UnhealthyRequest request,
            @RequestParam(defaultValue = "0") long replaces) {
        InstanceKey key = InstanceKey.of(namespace, service, id);
        InstanceRegistration registration = request.registration();
        if (registration == null) {
            throw ProblemException.invalidArgument("registration", null, "the registration of the instance");
        }
        RegisteredInstance instance = instances.report(caller, key, RegistrationReader.read(registration),
                read(Objects.requireNonNullElse(request.failing(), List.of())), replaces);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(instance.revision()))
                .body(RegistryRecords.instanceFor(caller, instance));
    }

    @PutMapping("/heartbeat")
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "instances do it all the time")
    ResponseEntity<Void> renew(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @PathVariable String id) {
        instances.renew(caller, InstanceKey.of(namespace, service, id));
        return ResponseEntity.noContent().build();
    }

    private static List<FailingIndicator> read(List<dev.roster.api.registry.FailingIndicator> sent) {
        if (sent.size() > MAX_INDICATORS) {
            throw ProblemException.invalidArgument("failing", sent.size() + " indicators",
                    "at most " + MAX_INDICATORS + " indicators");
        }
        return sent.stream().map(UnhealthyController::read).toList();
    }

    /** Masks again, since not every caller is the starter. */
    private static FailingIndicator read(dev.roster.api.registry.FailingIndicator sent) {
        String name = sent == null ? null : sent.name();
        if (name == null || name.length() > MAX_NAME_CHARACTERS || sent.masked().name().isEmpty()) {
            throw ProblemException.invalidArgument("failing.name", name,
                    "1 to " + MAX_NAME_CHARACTERS + " characters, not blank");
        }
        dev.roster.api.registry.FailingIndicator masked = sent.masked();
        return new FailingIndicator(masked.name(), Objects.requireNonNullElse(masked.message(), ""));
    }
}
