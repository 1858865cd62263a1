package dev.roster.server.config.effective;

import dev.roster.server.argument.NamespaceName;
import java.util.SortedSet;

/** An external source of the Spring Boot versions that an application runs on. May be called from any thread. */
@FunctionalInterface
public interface ApplicationVersions {

    /** Returns the known versions of an application's instances, possibly none. */
    SortedSet<String> springBoot(NamespaceName namespace, String application);
}
