package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import java.util.List;

/** The healthy instances of other data centers, whether or not a service has failed over. Does no access check. */
public interface RemoteInstances {

    /** Returns the data centers whose services a namespace receives, in the order of failover. */
    List<String> datacenters(NamespaceName namespace);

    /** Returns whether the link to one of them is broken, so that its instances may be out of date. */
    boolean isBroken(String datacenter);

    /** Returns a number that changes whenever one of them reports a change. */
    long version(String datacenter);

    /** Returns the instances as they would be after a failover. */
    List<RegisteredInstance> instances(String datacenter, ServiceKey service);
}
