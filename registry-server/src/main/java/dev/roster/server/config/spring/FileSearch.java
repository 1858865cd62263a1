package dev.roster.server.config.spring;

import dev.roster.server.config.spring.BootRun.FailedException;
import dev.roster.server.config.spring.DocumentSource.Budget;
import dev.roster.server.config.spring.FileResolver.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigData.Option;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.StringUtils;

/**
 * Has Spring Boot search folders for the files of an application, as Spring Cloud Config server does. So Boot decides on the order,
 * on profile groups, on conditions of documents and on imports. For one thread, and one search.
 */
public final class FileSearch {

    /** Most paths that are tried: folders, names, profiles and extensions multiply. */
    private static final int MAX_TRIED = 50_000;

    private final Tree tree;
    private final List<String> folders;
    private final List<String> names;
    private final List<String> profiles;
    private final Map<String, File> found = new HashMap<>();
    private final List<Taken> loaded = new ArrayList<>();
    private final Budget budget = BootRun.budget(SpringStart.MAX_DOCUMENTS);
    private int tried;

    /** The files that are searched. What it throws ends the search and reaches its caller. */
    public interface Tree {

        /** Returns the extensions of files with properties, each with its dot; later ones win. */
        List<String> extensions();

        /** Returns the path by which a file is loaded, if it exists. Several paths may lead to one file. */
        Optional<String> find(String path);

        /** Returns the documents of a file that was found. */
        List<SpringDocument> load(String path);
    }

    /**
     * A document that counts.
     *
     * @param path of its file
     * @param number which document of the file, from 0
     * @param alone whether the file has no other
     * @param document what it says
     */
    public record Taken(String path, int number, boolean alone, SpringDocument document) {}

    /** Boot does not start with the files. The message says why. */
    public static final class UnusableFilesException extends Exception {
        private static final long serialVersionUID = 1L;

        private UnusableFilesException(Throwable reason) {
            super(reason instanceof StackOverflowError
                    ? "conditions or imports are nested too deep"
                    : reason.getMessage(), reason);
        }
    }

    /** Carries through Boot what the tree has thrown. */
    private static final class TreeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TreeException(RuntimeException cause) {
            super(cause);
        }
    }

    /**
     * Prepares a search. In each list, later ones win.
     *
     * @param folders each empty or with a slash at its end
     * @param names of files, without profile and extension
     * @param profiles the active ones, at least one
     */
    public FileSearch(Tree tree, List<String> folders, List<String> names, List<String> profiles) {
        this.tree = tree;
        this.folders = folders;
        this.names = names;
        this.profiles = profiles;
    }

    /** Returns a test of whether a search path with stars leads to a folder. Neither has a slash at an end. */
    public static Predicate<String> matcher(String searchPath) {
        AntPathMatcher matcher = new AntPathMatcher();
        return folder -> matcher.match(searchPath, folder);
    }

    /** Returns the documents that count, the strongest first. */
    public List<Taken> run() throws UnusableFilesException {
        DefaultBootstrapContext context = new DefaultBootstrapContext();
        context.register(FileSearch.class, InstanceSupplier.of(this));
        Map<String, Object> start = Map.of("spring.config.location", "files:", "spring.config.on-not-found", "ignore",
                "spring.profiles.active", String.join(",", profiles));
        try {
            return BootRun.start(start, context, profiles).stream().map(loaded::get).toList();
        } catch (FailedException e) {
            if (e.reason() instanceof TreeException carried && carried.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new UnusableFilesException(NestedExceptionUtils.getMostSpecificCause(e));
        }
    }

    /** Returns the files in all folders whose names end with a suffix, such as {@code -prod}. */
    Stream<File> searched(String suffix) {
        return folders.stream().flatMap(folder -> inFolder(folder, suffix));
    }

    /** Returns the files that an import names. Absolute paths and those with a scheme name none. */
    Stream<File> imported(File parent, String location, String suffix) {
        if (location.startsWith("/") || location.contains(":")) {
            return Stream.empty();
        }
        String path = StringUtils.cleanPath("/" + StringUtils.applyRelativePath(parent.path(), location)).substring(1);
        if (location.endsWith("/")) {
            return inFolder(path, suffix);
        }
        return tree.extensions().stream().filter(path::endsWith)
                .flatMap(extension -> at(StringUtils.stripFilenameExtension(path) + suffix + extension));
    }

    /** A client that has no profile yet activates those of the files itself, and asks again. */
    ConfigData load(File file) {
        List<SpringDocument> documents = ask(() -> tree.load(file.path()));
        if (loaded.size() + documents.size() > SpringStart.MAX_DOCUMENTS) {
            throw new IllegalArgumentException("they have more than " + SpringStart.MAX_DOCUMENTS + " documents");
        }
        List<DocumentSource> sources = new ArrayList<>();
        for (SpringDocument document : documents) {
            loaded.add(new Taken(file.path(), sources.size(), documents.size() == 1, document));
            sources.add(new DocumentSource(loaded.size() - 1, document, budget));
        }
        return profiles.getFirst().equalsIgnoreCase("default")
                ? new ConfigData(sources, Option.IGNORE_PROFILES)
                : new ConfigData(sources);
    }

    private Stream<File> inFolder(String folder, String suffix) {
        return names.stream().flatMap(
                name -> tree.extensions().stream().flatMap(extension -> at(folder + name + suffix + extension)));
    }

    private Stream<File> at(String path) {
        if (++tried > MAX_TRIED) {
            throw new IllegalArgumentException("folders, names and profiles make more than " + MAX_TRIED + " paths");
        }
        return ask(() -> tree.find(path)).map(known -> found.computeIfAbsent(known, File::new)).stream();
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            // Whatever it is, it must not be taken for a flaw of the files.
            throw new TreeException(e);
        }
    }
}
