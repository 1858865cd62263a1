package dev.roster.server.boot;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.effective.ApplicationVersions;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Store;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads applications' Spring Boot versions from the instance metadata that the starter registers. */
final class RegisteredVersions implements ApplicationVersions {
    private static final String METADATA = "spring-boot.version";

    private final Store store;

    RegisteredVersions(Store store) {
        this.store = store;
    }

    @Override
    public SortedSet<String> springBoot(NamespaceName namespace, String application) {
        SortedSet<String> versions = new TreeSet<>();
        ServiceKey service;
        try {
            service = new ServiceKey(namespace, new ServiceName(application));
        } catch (InvalidArgumentException e) {
            // A name that no service can have.
            return versions;
        }
        new RegistryView(store.view()).service(service).instances().forEach(instance -> {
            String version = instance.metadata().get(METADATA);
            if (version != null) {
                versions.add(version);
            }
        });
        return versions;
    }
}
