package dev.roster.server.api.registry;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.RegistryException.CheckNotFoundException;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.InstanceServingException;
import dev.roster.server.registry.RegistryException.NamespaceFullException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.RegistryException.ServiceFullException;
import dev.roster.server.registry.RegistryException.ServiceInUseException;
import dev.roster.server.registry.RegistryException.ServiceNotFoundException;
import dev.roster.server.registry.RegistryException.SharedLeaseNotFoundException;
import dev.roster.server.registry.RegistryException.TooManyHostsException;
import dev.roster.server.registry.RegistryException;
import dev.roster.server.registry.ServiceCatalog;
import org.springframework.stereotype.Component;

/** Maps registry exceptions to problem responses. */
@Component
final class RegistryProblems implements ProblemMapping<RegistryException> {
    @Override
    public Class<RegistryException> family() {
        return RegistryException.class;
    }

    @Override
    public ProblemReport report(RegistryException exception) {
        return switch (exception) {
            case InstanceNotFoundException e -> ProblemReport.of(ProblemKind.INSTANCE_NOT_FOUND,
                    "Instance " + e.instance() + " is not registered, or its time to live has run out");
            case CheckNotFoundException e -> ProblemReport.of(ProblemKind.CHECK_NOT_FOUND,
                    "Instance " + e.instance() + " has no check " + e.check() + " that waits for reports");
            case ServiceNotFoundException e -> ProblemReport.of(ProblemKind.SERVICE_NOT_FOUND,
                    "Service " + e.service() + " has no instance and is not defined");
            case SharedLeaseNotFoundException e ->
                ProblemReport.of(ProblemKind.LEASE_NOT_FOUND, String.valueOf(e.getMessage()));
            case ServiceFullException e -> ProblemReport.of(ProblemKind.CONFLICT, "Service " + e.service() + " has "
                    + ServiceCatalog.MAX_INSTANCES + " instances, which is the limit");
            case NamespaceFullException e ->
                ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace() + " has " + e.maxInstances()
                        + " instances, which is the limit set by its quota and roster.registry.max-instances-per-namespace"
                        + " (by default it follows the heap)")
                        .withViolation("quota", "instances", "fewer instances, or a higher quota");
            case InstanceServingException _,ServiceInUseException _ -> ProblemReport.of(ProblemKind.CONFLICT,
                    String.valueOf(exception.getMessage()));
            case TooManyHostsException e ->
                ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace() + " has "
                        + HostMaintenances.MAX_HOSTS + " hosts in maintenance, which is the limit");
            case RegistrationContendedException e -> ProblemReport.of(ProblemKind.CONFLICT, "Instance " + e.instance()
                    + " is being changed concurrently; it was not changed by this request");
        };
    }
}
