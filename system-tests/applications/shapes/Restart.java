package shapes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.ResourceLoader;
import shapes.Documents.Document;

/** The oracle: starts all beans in a new Spring Boot context that has nothing of the starter. */
record Restart(List<Class<?>> beans, List<Shape.Value> values) {

    /** Finds no listeners or initializers. They would load files and the starter's classes, and set up logging again. */
    private static final ResourceLoader WITHOUT_FACTORIES = new DefaultResourceLoader(ClassLoader.getPlatformClassLoader());

    /** Either the values or why the start failed. */
    record Result(List<String> values, RuntimeException failure) {
        boolean started() {
            return failure == null;
        }
    }

    Result with(Document document) {
        StandardEnvironment environment = new StandardEnvironment();
        add(environment, "file", document.file());
        add(environment, "item", document.item());
        SpringApplication application = new SpringApplication(WITHOUT_FACTORIES, beans.toArray(Class<?>[]::new));
        application.setResourceLoader(new DefaultResourceLoader());
        application.addPrimarySources(List.of(RefreshScope.class, PropertyPlaceholderAutoConfiguration.class));
        application.setEnvironment(environment);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        application.setRegisterShutdownHook(false);
        application.setApplicationContextFactory(type -> new AnnotationConfigApplicationContext() {
            @Override
            protected void resetCommonCaches() {
                // Spring's caches of reflection make the next start several times faster.
            }
        });
        ConfigurableApplicationContext context;
        try {
            context = application.run();
        } catch (RuntimeException e) {
            return new Result(null, e);
        }
        try (context) {
            return new Result(values.stream().map(value -> value.reader().apply(context).get()).toList(), null);
        }
    }

    private static void add(StandardEnvironment environment, String name, Map<String, String> properties) {
        try {
            new YamlPropertySourceLoader()
                    .load(name, new ByteArrayResource(Document.yaml(properties).getBytes(StandardCharsets.UTF_8)))
                    .forEach(environment.getPropertySources()::addLast);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
