package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The manifests that an application has supplied. Several are kept, because several builds run during a deployment.
 *
 * @param refuses whether an admin has decided that violations reject documents
 * @param builds newest first
 */
record SuppliedBuilds(boolean refuses, List<Build> builds) {

    static final SuppliedBuilds NONE = new SuppliedBuilds(false, List.of());

    static final int MAX_BUILDS = 5;

    /** Limit (Configuration): Characters of further property names supplied by a build. */
    static final int MAX_NAME_CHARACTERS = 128 * 1024;

    private static final int VERSION = 1;

    SuppliedBuilds {
        builds = List.copyOf(builds);
    }

    static SuppliedBuilds of(ReadView view, NamespaceName namespace, String application) {
        return view.find(CheckKeys.builds(namespace, application)).map(found -> read(found.value())).orElse(NONE);
    }

    /** Returns whether a manifest adds nothing. */
    boolean covers(List<String> files, Set<String> names) {
        return builds.stream().anyMatch(build -> build.files.equals(files) && build.names().containsAll(names));
    }

    /**
     * Adds a manifest. Instances of one build differ in their names when their profiles or environments do, so a
     * manifest with known files extends that build instead of displacing another.
     */
    SuppliedBuilds with(List<String> files, Set<String> names, Instant now, String caller) {
        List<Build> next = new ArrayList<>(builds);
        for (int i = 0; i < next.size(); i++) {
            Build build = next.get(i);
            if (build.files.equals(files)) {
                Set<String> all = build.names();
                all.addAll(names);
                if (characters(all) <= MAX_NAME_CHARACTERS) {
                    next.set(i, Build.of(build.at, build.by, files, all));
                    return new SuppliedBuilds(refuses, next);
                }
            }
        }
        next.addFirst(Build.of(now, caller, files, names));
        return new SuppliedBuilds(refuses, next.subList(0, Math.min(next.size(), MAX_BUILDS)));
    }

    static int characters(Collection<String> names) {
        return names.stream().mapToInt(String::length).sum();
    }

    /** Returns the hashes of the files of all builds. */
    Set<String> files() {
        return builds.stream().flatMap(build -> build.files.stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).flag(refuses).count(builds.size());
        builds.forEach(build -> build.compressedNames
                .write(writer.instant(build.at).text(build.by).texts(build.files).number(build.nameCount)));
        return writer.toValue();
    }

    static SuppliedBuilds read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        boolean refuses = reader.flag("refuses");
        List<Build> builds = new ArrayList<>();
        for (int left = reader.count("builds"); left > 0; left--) {
            builds.add(new Build(reader.instant("at"), reader.text("by"), reader.texts("files"),
                    (int) reader.number("nameCount"), Compressed.read(reader)));
        }
        reader.end();
        return new SuppliedBuilds(refuses, builds);
    }

    /**
     * One manifest.
     *
     * @param files the sorted hashes of its files
     */
    record Build(Instant at, String by, List<String> files, int nameCount, Compressed compressedNames) {

        /**
         * Limit (Configuration): Compressed metadata of a build, without descriptions.
         *
         * <p>About ten times that of a web application.
         */
        static final int MAX_STORED_BYTES = 256 * 1024;

        /** Maximum size of the files of a build after inflating, which each validation does. */
        static final int MAX_INFLATED_BYTES = 2 * 1024 * 1024;

        static Build of(Instant at, String by, List<String> files, Set<String> names) {
            return new Build(at, by, files, names.size(),
                    Compressed.of(new ValueWriter(VERSION).texts(new TreeSet<>(names)).toBytes()));
        }

        Set<String> names() {
            return new TreeSet<>(new ValueReader(compressedNames.inflate(), VERSION).texts("names"));
        }

        /** Returns those of its files that the namespace has. */
        Stream<MetadataFile> storedFiles(ReadView view, NamespaceName namespace) {
            return files.stream().flatMap(hash -> view.find(CheckKeys.file(namespace, hash)).stream())
                    .map(found -> MetadataFile.read(found.value()));
        }

        /** Returns whether these files are within the limits of one build. */
        static boolean fits(List<MetadataFile> files) {
            return files.stream().mapToLong(MetadataFile::count).sum() <= ApplicationMetadata.MAX_PROPERTIES
                    && files.stream().mapToLong(file -> file.content().size()).sum() <= MAX_INFLATED_BYTES
                    && files.stream().mapToLong(file -> file.content().deflated().size()).sum() <= MAX_STORED_BYTES;
        }

        static void requireFits(List<MetadataFile> files) {
            if (!fits(files)) {
                throw new InvalidArgumentException("metadata",
                        files.stream().mapToLong(MetadataFile::count).sum() + " properties",
                        "at most " + ApplicationMetadata.MAX_PROPERTIES + " properties in a build, whose names and"
                                + " types take at most 2 MiB, and 256 KiB when compressed");
            }
        }
    }
}
