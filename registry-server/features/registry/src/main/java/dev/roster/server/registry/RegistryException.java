package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;

/** A rejected registry operation. Nothing was changed. */
public abstract sealed class RegistryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RegistryException(String message) {
        super(message);
    }

    /** The instance has no such check. */
    public static final class CheckNotFoundException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient InstanceKey instance;
        private final transient CheckId check;

        CheckNotFoundException(InstanceKey instance, CheckId check) {
            super("instance " + instance + " has no check " + check);
            this.instance = instance;
            this.check = check;
        }

        public InstanceKey instance() {
            return instance;
        }

        public CheckId check() {
            return check;
        }
    }

    /** The instance is not registered, or its time to live has run out. */
    public static final class InstanceNotFoundException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient InstanceKey instance;

        InstanceNotFoundException(InstanceKey instance) {
            super("no instance " + instance);
            this.instance = instance;
        }

        public InstanceKey instance() {
            return instance;
        }
    }

    /** An instance that takes traffic cannot be replaced by an unhealthy record; it has to drain first. */
    public static final class InstanceServingException extends RegistryException {
        private static final long serialVersionUID = 1L;

        InstanceServingException(InstanceKey instance) {
            super("Instance " + instance + " is registered as healthy. Drain it, then report it as unhealthy");
        }
    }

    /** A service that has instances cannot be retired. */
    public static final class ServiceInUseException extends RegistryException {
        private static final long serialVersionUID = 1L;

        ServiceInUseException(ServiceKey service) {
            super("Service " + service + " has instances. Stop or remove them, then retire it");
        }
    }

    /** The namespace has as many instances as the operators allow. */
    public static final class NamespaceFullException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;
        private final int maxInstances;

        NamespaceFullException(NamespaceName namespace, int maxInstances) {
            super("namespace " + namespace + " has " + maxInstances + " instances, which is the limit");
            this.namespace = namespace;
            this.maxInstances = maxInstances;
        }

        public NamespaceName namespace() {
            return namespace;
        }

        /** Returns how many it may have. */
        public int maxInstances() {
            return maxInstances;
        }
    }

    /** Every attempt lost to a concurrent registration or deregistration of the instance. */
    public static final class RegistrationContendedException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient InstanceKey instance;

        RegistrationContendedException(InstanceKey instance) {
            super("instance " + instance + " is being changed concurrently");
            this.instance = instance;
        }

        public InstanceKey instance() {
            return instance;
        }
    }

    /** The service has {@link ServiceCatalog#MAX_INSTANCES} instances already. */
    public static final class ServiceFullException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient ServiceKey service;

        ServiceFullException(ServiceKey service) {
            super("service " + service + " has " + ServiceCatalog.MAX_INSTANCES + " instances, which is the limit");
            this.service = service;
        }

        public ServiceKey service() {
            return service;
        }
    }

    /** No instance of the service is registered, or it is not defined where a definition is asked for. */
    public static final class ServiceNotFoundException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient ServiceKey service;

        ServiceNotFoundException(ServiceKey service) {
            super("no service " + service);
            this.service = service;
        }

        public ServiceKey service() {
            return service;
        }
    }

    /** The caller has no shared lease of this name. */
    public static final class SharedLeaseNotFoundException extends RegistryException {
        private static final long serialVersionUID = 1L;

        SharedLeaseNotFoundException(String name) {
            super("The caller has no lease " + name + ", or it has ended. Register its instances again");
        }
    }

    /** The namespace has {@link HostMaintenances#MAX_HOSTS} hosts in maintenance already. */
    public static final class TooManyHostsException extends RegistryException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        TooManyHostsException(NamespaceName namespace) {
            super("namespace " + namespace + " has " + HostMaintenances.MAX_HOSTS + " hosts in maintenance");
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }
}
