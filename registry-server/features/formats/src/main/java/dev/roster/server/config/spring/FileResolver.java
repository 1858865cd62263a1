package dev.roster.server.config.spring;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.config.Profiles;

/** Resolves every location during a {@link FileSearch}, so that imports can reach only its files. */
final class FileResolver implements ConfigDataLocationResolver<FileResolver.File>, ConfigDataLoader<FileResolver.File> {

    /** An existing file. Equal by path, so that Boot loads it only once even with circular imports. */
    static final class File extends ConfigDataResource {
        private final String path;
        private final boolean ofProfile;

        File(String path, boolean ofProfile) {
            this.path = path;
            this.ofProfile = ofProfile;
        }

        boolean isOfProfile() {
            return ofProfile;
        }

        String path() {
            return path;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof File file && path.equals(file.path);
        }

        @Override
        public int hashCode() {
            return path.hashCode();
        }

        @Override
        public String toString() {
            return path;
        }
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return context.getBootstrapContext().isRegistered(FileSearch.class);
    }

    @Override
    public List<File> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return find(context, location, "");
    }

    @Override
    public List<File> resolveProfileSpecific(ConfigDataLocationResolverContext context, ConfigDataLocation location,
            Profiles profiles) {
        return profiles.getAccepted().stream().flatMap(profile -> find(context, location, "-" + profile).stream())
                .toList();
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, File file) {
        return search(context.getBootstrapContext()).load(file);
    }

    private static List<File> find(ConfigDataLocationResolverContext context, ConfigDataLocation location,
            String suffix) {
        FileSearch search = search(context.getBootstrapContext());
        return context.getParent() instanceof File parent
                ? Stream.of(location.split()).flatMap(part -> search.imported(parent, part.getValue(), suffix)).toList()
                : search.searched(suffix).toList();
    }

    private static FileSearch search(BootstrapContext context) {
        return Objects.requireNonNull(context.get(FileSearch.class));
    }
}
