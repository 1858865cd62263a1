package dev.roster.server.config.spring;

import dev.roster.server.config.spring.DocumentSource.Budget;
import java.net.URL;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * Has Spring Boot start to read configuration, as it does before there is an application, and sees which documents it takes.
 *
 * <p>Boot's own way in follows imports and asks the environment. Here the environment has nothing but where the documents are, and
 * of all that could resolve or load a location Boot finds those of this package alone, since it
 * looks for them by a class loader that knows no others.
 */
final class BootRun {
    private static final int LOOKUPS = 100_000;
    private static final int LOOKUPS_OF_A_DOCUMENT = 1_000;
    private static final int CHARACTERS = 4 * 1024 * 1024;

    private static final ResourceLoader NOTHING = new Nothing(new OwnFactories(BootRun.class.getClassLoader()));

    private BootRun() {}

    /** Boot would not start. */
    static final class FailedException extends Exception {
        private static final long serialVersionUID = 1L;

        FailedException(Throwable cause) {
            super(cause);
        }

        /** Returns what Boot says. */
        Throwable reason() {
            return Objects.requireNonNull(getCause());
        }
    }

    /**
     * Runs.
     *
     * @param documents some of all documents by their number, in their order
     * @param profiles the active ones
     * @param platform name of the cloud platform that the application is on, null for none
     * @return the numbers of those that count
     * @throws FailedException if no application starts with them
     */
    static BitSet run(Map<Integer, SpringDocument> documents, List<String> profiles, @Nullable String platform)
            throws FailedException {
        Budget budget = budget(documents.size());
        List<DocumentSource> sources = new ArrayList<>();
        documents.forEach((index, document) -> sources.add(new DocumentSource(index, document, budget)));
        DefaultBootstrapContext context = new DefaultBootstrapContext();
        context.register(DocumentResource.class, InstanceSupplier.of(new DocumentResource(sources)));
        Map<String, Object> start = new HashMap<>(Map.of("spring.config.location", DocumentResolver.LOCATION));
        if (platform != null) {
            start.put("spring.main.cloud-platform", platform);
        }
        BitSet active = new BitSet();
        start(start, context, profiles).forEach(active::set);
        return active;
    }

    /** Returns the numbers of the documents that Boot takes with these settings, the strongest first. */
    static List<Integer> start(Map<String, Object> start, DefaultBootstrapContext context, List<String> profiles)
            throws FailedException {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addFirst(new MapPropertySource("start", start));
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment, NOTHING, context, profiles);
        } catch (RuntimeException | StackOverflowError e) {
            // Expressions and placeholders may be nested as deep as a document is long; the stack is whole again here.
            throw new FailedException(e);
        }
        return environment.getPropertySources().stream().filter(DocumentSource.class::isInstance)
                .map(source -> ((DocumentSource) source).index()).toList();
    }

    /** Returns how much Boot may ask of so many documents. */
    static Budget budget(int documents) {
        return new Budget(LOOKUPS + LOOKUPS_OF_A_DOCUMENT * documents, CHARACTERS);
    }

    /** Loads no resource. */
    private record Nothing(ClassLoader classes) implements ResourceLoader {
        @Override
        public Resource getResource(String location) {
            throw new IllegalStateException("documents lead nowhere, and not to " + location);
        }

        @Override
        public ClassLoader getClassLoader() {
            return classes;
        }
    }

    /** Finds the classes of the server, but no resource except the list of what is here. */
    private static final class OwnFactories extends ClassLoader {
        OwnFactories(@Nullable ClassLoader parent) {
            super("documents", parent);
        }

        @Override
        public @Nullable URL getResource(String name) {
            return null;
        }

        @Override
        public Enumeration<URL> getResources(String name) {
            URL own = BootRun.class.getResource("spring.factories");
            return name.equals("META-INF/spring.factories")
                    ? Collections.enumeration(List.of(Objects.requireNonNull(own)))
                    : Collections.emptyEnumeration();
        }
    }
}
