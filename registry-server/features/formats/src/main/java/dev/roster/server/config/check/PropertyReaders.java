package dev.roster.server.config.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.check.SuppliedBuilds.Build;
import dev.roster.server.store.ReadView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the applications whose code reads a property, by their metadata. Checks no access; for one response. */
public final class PropertyReaders {
    private static final int MAX_NAMED = 5;

    private final ReadView view;
    private final String wanted;
    /** By hash, since most files are those of libraries, which all applications have. */
    private final Map<String, List<String>> inFiles = new HashMap<>();

    /**
     * An application that reads a property.
     *
     * @param properties the first names by which it reads the property, or those below it
     * @param newest false if only an earlier build reads it, which may still run
     */
    public record Reader(NamespaceName namespace, String application, List<String> properties, boolean newest) {}

    /** @param property a name, or its first segments, in any spelling */
    public PropertyReaders(ReadView view, String property) {
        this.view = view;
        this.wanted = PropertyName.uniform(property);
    }

    /**
     * Returns the readers by namespace and name.
     *
     * @param only the namespace, null for all
     */
    public List<Reader> find(@Nullable NamespaceName only, BiPredicate<NamespaceName, String> readable) {
        return (only == null ? CheckKeys.namespaces(view).stream() : Stream.of(only))
                .flatMap(namespace -> CatalogReader.applications(view, namespace).stream().distinct().sorted()
                        .filter(application -> readable.test(namespace, application))
                        .flatMap(application -> find(namespace, application).stream()))
                .toList();
    }

    private Optional<Reader> find(NamespaceName namespace, String application) {
        Set<String> names = new TreeSet<>();
        view.find(CheckKeys.metadata(namespace, application))
                .ifPresent(
                        upload -> names.addAll(among(ApplicationMetadata.read(upload.value()).properties().values())));
        List<Build> builds = SuppliedBuilds.of(view, namespace, application).builds();
        int read = 0;
        while (read < builds.size() && (read == 0 || names.isEmpty())) {
            Build build = builds.get(read++);
            build.names().stream()
                    .filter(name -> matches(name.replace(ReadNames.ALL_BELOW, ""), name.endsWith(ReadNames.ALL_BELOW)))
                    .forEach(names::add);
            build.files().forEach(hash -> view.find(CheckKeys.file(namespace, hash)).ifPresent(file -> names
                    .addAll(inFiles.computeIfAbsent(hash, _ -> among(MetadataFile.read(file.value()).properties())))));
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Reader(namespace, application, names.stream().limit(MAX_NAMED).toList(), read <= 1));
    }

    private List<String> among(Collection<CheckedProperty> properties) {
        return properties.stream().filter(one -> !one.removed() && matches(one.name(), KnownProperties.isOpen(one)))
                .map(CheckedProperty::name).toList();
    }

    /** @param open whether all names below it are read too, as in a map */
    private boolean matches(String name, boolean open) {
        String read = PropertyName.uniform(name) + '.';
        return read.startsWith(wanted + '.') || (open && wanted.startsWith(read));
    }
}
