package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.BootRun.FailedException;
import dev.roster.server.config.spring.DocumentSource.Budget;
import dev.roster.server.config.spring.FileResolver.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigData.Option;
import org.springframework.boot.context.config.ConfigData.Options;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.StringUtils;

/**
 * Has Spring Boot search folders for an application's files, as Spring Cloud Config server does. Boot thus decides
 * order, profile groups, document activation and imports. That takes milliseconds, so Boot is skipped if all conditions
 * are plain profile names. Not thread-safe; single use.
 */
public final class FileSearch {

    /** Maximum paths tried: folders, names, profiles and extensions multiply. */
    private static final int MAX_TRIED = 50_000;

    private static final String ON_PROFILE = "spring.config.activate.on-profile";
    private static final Pattern PLAIN_PROFILE = Pattern.compile("[A-Za-z0-9._-]+");

    private final Tree tree;
    private final List<String> folders;
    private final List<String> names;
    private final List<String> profiles;
    private final Map<File, List<Taken>> read = new HashMap<>();
    private final List<Taken> loaded = new ArrayList<>();
    private final Budget budget = BootRun.budget(SpringStart.MAX_DOCUMENTS);
    private int tried;
    private int documents;

    /** The files to search. Its exceptions abort the search and propagate to the caller. */
    public interface Tree {

        /** Returns the extensions of files with properties, each with its dot; later ones win. */
        List<String> extensions();

        /** Returns the path by which a file is loaded, if it exists. Several paths may lead to one file. */
        Optional<String> find(String path);

        /** Returns the documents of a file that was found. */
        List<SpringDocument> load(String path);
    }

    /**
     * An active document.
     *
     * @param path of its file
     * @param number which document of the file, from 0
     * @param alone whether the file has no other
     * @param document its content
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

    /** Carries an exception of the tree through Boot. */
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

    /** Normalizes a path: no slash at either end, no {@code .}, and {@code ..} only if it leaves the root. */
    public static String folder(String searchPath) {
        String relative = searchPath.strip().replaceAll("/+", "/").replaceAll("^/|/$", "");
        return StringUtils.cleanPath(relative);
    }

    /** Normalizes a search path. In Config server, {@code teams/**} matches the folders below {@code teams} only. */
    public static String searchPath(String written) {
        return folder(written).replaceFirst("^([^*]+)/\\*\\*$", "$1/*/**");
    }

    /** Returns a predicate that matches folders against a wildcard search path. No leading or trailing slashes. */
    public static Predicate<String> matcher(String searchPath) {
        AntPathMatcher matcher = new AntPathMatcher();
        return folder -> matcher.match(searchPath, folder);
    }

    /** Returns the active documents, highest precedence first. */
    public List<Taken> run() throws UnusableFilesException {
        try {
            List<Taken> all = inOrder();
            return all.stream().map(Taken::document).allMatch(FileSearch::isPlain)
                    ? all.stream().filter(this::counts).toList()
                    : askBoot();
        } catch (FailedException e) {
            throw unusable(e.reason());
        } catch (TreeException | IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Returns the documents that Boot activates. */
    List<Taken> askBoot() throws FailedException {
        tried = 0;
        DefaultBootstrapContext context = new DefaultBootstrapContext();
        context.register(FileSearch.class, InstanceSupplier.of(this));
        Map<String, Object> start = Map.of("spring.config.location", "files:", "spring.config.on-not-found", "ignore",
                "spring.profiles.active", String.join(",", profiles));
        return BootRun.start(start, context, profiles).stream().map(loaded::get).toList();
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
                .flatMap(extension -> at(StringUtils.stripFilenameExtension(path), suffix, extension));
    }

    /** Ignores profiles set in the files if the client has none yet: it activates them itself and asks again. */
    ConfigData load(File file) {
        List<DocumentSource> sources = new ArrayList<>();
        for (Taken taken : documentsOf(file)) {
            sources.add(new DocumentSource(loaded.size(), taken.document(), budget));
            loaded.add(taken);
        }
        Options options = file.isOfProfile() ? Options.of(Option.PROFILE_SPECIFIC) : Options.NONE;
        return new ConfigData(sources,
                _ -> profiles.getFirst().equalsIgnoreCase("default") ? options.with(Option.IGNORE_PROFILES) : options);
    }

    /** Returns all documents, highest precedence first. A file that also matches without a profile ranks as general. */
    private List<Taken> inOrder() {
        Set<File> general = new LinkedHashSet<>(searched("").toList().reversed());
        List<File> specific = profiles.stream().distinct().flatMap(profile -> searched("-" + profile))
                .filter(file -> !general.contains(file)).toList();
        return Stream.concat(specific.reversed().stream().distinct(), general.stream())
                .flatMap(file -> documentsOf(file).reversed().stream()).toList();
    }

    private static boolean isPlain(SpringDocument document) {
        return document.telling().stream().allMatch(name -> name.startsWith("spring.main.")
                || (name.equals(ON_PROFILE) && PLAIN_PROFILE.matcher(document.property(name).value()).matches()));
    }

    private boolean counts(Taken plain) {
        DocumentProperty condition = plain.document().properties().get(ON_PROFILE);
        return condition == null || profiles.contains(condition.value());
    }

    private List<Taken> documentsOf(File file) {
        return read.computeIfAbsent(file, _ -> {
            List<SpringDocument> own = ask(() -> tree.load(file.path()));
            documents += own.size();
            if (documents > SpringStart.MAX_DOCUMENTS) {
                throw new IllegalArgumentException("they have more than " + SpringStart.MAX_DOCUMENTS + " documents");
            }
            return IntStream.range(0, own.size()).mapToObj(i -> new Taken(file.path(), i, own.size() == 1, own.get(i)))
                    .toList();
        });
    }

    /** Rethrows the tree's own exceptions unchanged. */
    private static UnusableFilesException unusable(Throwable reason) {
        if (reason instanceof TreeException && reason.getCause() instanceof RuntimeException thrown) {
            throw thrown;
        }
        return new UnusableFilesException(NestedExceptionUtils.getMostSpecificCause(reason));
    }

    private Stream<File> inFolder(String folder, String suffix) {
        return names.stream().flatMap(
                name -> tree.extensions().stream().flatMap(extension -> at(folder + name, suffix, extension)));
    }

    private Stream<File> at(String stem, String suffix, String extension) {
        if (++tried > MAX_TRIED) {
            throw new IllegalArgumentException("folders, names and profiles make more than " + MAX_TRIED + " paths");
        }
        return ask(() -> tree.find(stem + suffix + extension)).map(known -> new File(known, !suffix.isEmpty()))
                .stream();
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            // Wrapped so that it is not mistaken for an error in the files.
            throw new TreeException(e);
        }
    }
}
