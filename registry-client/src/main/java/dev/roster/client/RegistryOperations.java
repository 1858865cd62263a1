package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.registry.DrainResult;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceReport;
import dev.roster.api.registry.InstanceReportRequest;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceSummary;
import java.time.Duration;
import java.util.Optional;

/**
 * Services and instances of one namespace. Thread-safe. Every method calls the server, blocks until it responds, and
 * throws a {@link RosterException} on failure. To watch services use {@link WatchOperations}, to stay registered use
 * {@link RosterClient#keep}.
 */
public interface RegistryOperations {

    /** Registers or replaces an instance. Idempotent, so it is retried automatically if the response is lost. */
    Instance register(String service, String id, InstanceRegistration registration);

    /**
     * Resets an instance's time to live.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if it is gone: register it again
     */
    void renew(String service, String id);

    /**
     * Replaces the status that an instance reported when it registered, for example with ready or draining. Does not
     * wait for subscribers.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if it is gone: register it again
     */
    Instance say(String service, String id, InstanceStatus status);

    /**
     * Marks an instance as draining, and waits until all acknowledging subscribers of the service have seen the change.
     * It is draining even if the wait times out; call again to continue waiting.
     *
     * @param wait how long to wait for them at most, 0 to 25 s
     * @throws RosterRejectedException with {@code instance-not-found} if it is gone
     */
    DrainResult drain(String service, String id, Duration wait);

    /**
     * Removes an instance.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if there is none
     */
    void deregister(String service, String id);

    /**
     * Returns an instance.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if there is none
     */
    Instance get(String service, String id);

    /**
     * Replaces what an instance reports about itself. The report ends with the registration.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if it is not registered
     */
    void report(String service, String id, InstanceReportRequest report);

    /**
     * Returns what an instance reports about itself.
     *
     * @throws RosterRejectedException with {@code instance-not-found} if it is not registered
     */
    InstanceReport getReport(String service, String id);

    /** Returns an instance, if there is one. */
    Optional<Instance> find(String service, String id);

    /**
     * Returns a service with all its instances.
     *
     * @throws RosterRejectedException with {@code service-not-found} if it has no instance
     */
    ServiceInstances get(String service);

    /** Returns a service with all its instances, if it has any. */
    Optional<ServiceInstances> find(String service);

    /** Returns a page of the services that have instances, by name. */
    Page<ServiceSummary> list(PageRequest page);
}
