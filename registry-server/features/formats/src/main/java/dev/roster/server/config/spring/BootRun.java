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
 * Runs Spring Boot's config data processing, as at application startup, to see which documents it activates.
 *
 * <p>Boot would normally follow imports and consult the environment. Here the environment holds only the location of
 * the documents, and a special class loader hides all location resolvers and loaders except those of this package.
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

        /** Returns Boot's exception. */
        Throwable reason() {
            return Objects.requireNonNull(getCause());
        }
    }

    /**
     * Returns the documents that Boot activates.
     *
     * @param documents a subset of the documents, by index and in order
     * @param profiles the active ones
     * @param platform name of the cloud platform that the application is on, null for none
     * @return the indexes of the active documents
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

    /** Returns the indexes of the documents that Boot activates with these settings, highest precedence first. */
    static List<Integer> start(Map<String, Object> start, DefaultBootstrapContext context, List<String> profiles)
            throws FailedException {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addFirst(new MapPropertySource("start", start));
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment, NOTHING, context, profiles);
        } catch (RuntimeException | StackOverflowError e) {
            // Nesting of expressions and placeholders is limited only by document size. The stack has unwound by now.
            throw new FailedException(e);
        }
        return environment.getPropertySources().stream().filter(DocumentSource.class::isInstance)
                .map(source -> ((DocumentSource) source).index()).toList();
    }

    /** Returns the lookup budget for a number of documents. */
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

    /** Loads the server's classes, but no resource except this package's {@code spring.factories}. */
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
