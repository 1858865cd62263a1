package dev.roster.server.config.effective;

import dev.roster.server.argument.NamespaceName;
import java.util.SortedSet;

/** What the registry knows about the instances of an application. May be called from any thread. */
public interface ApplicationVersions {

    /** Returns the known versions of an application's instances, possibly none. */
    SortedSet<String> springBoot(NamespaceName namespace, String application);

    /** Returns whether the application has an instance. */
    boolean isRegistered(NamespaceName namespace, String application);
}
