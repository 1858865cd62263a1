package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.effective.ApplicationVersions;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Store;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads applications' Spring Boot versions from the instance metadata that the starter registers. */
final class RegisteredVersions implements ApplicationVersions {
    private static final String METADATA = "spring-boot.version";

    private final Store store;

    RegisteredVersions(Store store) {
        this.store = store;
    }

    @Override
    public SortedSet<String> springBoot(NamespaceName namespace, String application) {
        return instances(namespace, application)
                .flatMap(instance -> Stream.ofNullable(instance.metadata().get(METADATA)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public boolean isRegistered(NamespaceName namespace, String application) {
        return instances(namespace, application).findAny().isPresent();
    }

    private Stream<RegisteredInstance> instances(NamespaceName namespace, String application) {
        return ServiceName.isValid(application)
                ? new RegistryView(store.view()).service(new ServiceKey(namespace, new ServiceName(application)))
                        .instances().stream()
                : Stream.empty();
    }
}
