package dev.roster.server.boot;

import dev.roster.server.protocol.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.stereotype.Controller;
import org.springframework.util.FileSystemUtils;

/**
 * Generates the server's bean definitions with Spring AOT and adds them to its unpacked jar, for {@link SpringAot}. Run
 * it on a JDK, with that jar first on the class path, before the AOT cache is trained. It is not a Maven step, because
 * every build would pay for it and incremental builds would leave stale code behind.
 */
public final class SpringAotCompiler extends ContextAotProcessor {
    /** Enables every optional feature, so that {@link OptionalBeans} only has to remove. No bean is created. */
    private static final Map<String, Object> SWITCHES = Map.ofEntries(
            Map.entry("roster.protocol.enabled",
                    Stream.of(Protocol.values()).map(Protocol::label).collect(Collectors.joining(","))),
            Map.entry("roster.cluster.joins-by-itself", "true"),
            Map.entry("roster.cluster.replica", "true"),
            Map.entry("roster.deployment.manifest", "on"),
            Map.entry("roster.backup.to", "on"),
            Map.entry("roster.secrets.transit.address", "on"),
            Map.entry("roster.secrets.aws-kms.key", "on"),
            Map.entry("roster.console.oidc.issuer", "on"),
            Map.entry("roster.security.oidc.issuer", "on"),
            Map.entry("roster.security.kubernetes.issuer", "on"),
            Map.entry("roster.security.ldap.urls", "on"),
            Map.entry("roster.security.certificate.applications", "on"));

    private final Properties index = new Properties();

    private SpringAotCompiler(Path work) {
        super(RosterServer.class, Settings.builder().sourceOutput(work.resolve("sources"))
                .resourceOutput(work.resolve("resources")).classOutput(work.resolve("classes")).groupId("dev.roster")
                .artifactId("registry-server").build());
    }

    /** Replaces the jar atomically. Does nothing if the jar has the definitions, or if this Java has no compiler. */
    public static void main(String[] args) throws IOException {
        if (SpringAot.class.getResource(SpringAot.INDEX) != null) {
            return;
        }
        if (ToolProvider.getSystemJavaCompiler() == null) {
            System.err.println("Skipping Spring AOT, which needs a JDK. The server will start more slowly.");
            return;
        }
        Path jar = SpringAot.classPath().getFirst();
        Path work = Files.createTempDirectory(jar.getParent(), "spring-aot-");
        try {
            SpringAotCompiler compiler = new SpringAotCompiler(work);
            compiler.process();
            compiler.compile();
            Path copy = Files.copy(jar, work.resolve("server.jar"));
            compiler.addTo(copy);
            Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileSystemUtils.deleteRecursively(work);
        }
    }

    @Override
    protected GenericApplicationContext prepareApplicationContext(Class<?> application) {
        try {
            // Only the defaults count, not the variables or settings files of the build machine.
            RosterServer.builder().environment(new AbstractEnvironment() {}).bannerMode(Banner.Mode.OFF)
                    .logStartupInfo(false).properties(SWITCHES).properties("spring.config.location=classpath:/")
                    .listeners(event -> {
                        if (event instanceof ApplicationPreparedEvent prepared) {
                            throw new AbandonedRunException(prepared.getApplicationContext());
                        }
                    }).run();
            throw new IllegalStateException("The server started instead of being compiled");
        } catch (AbandonedRunException e) {
            var context = (GenericApplicationContext) Objects.requireNonNull(e.getApplicationContext());
            recordConditions(context);
            context.addBeanFactoryPostProcessor(SpringAotCompiler::deferConsole);
            return context;
        }
    }

    private void recordConditions(GenericApplicationContext context) {
        Set<String> read = new TreeSet<>(Set.of("spring.main.sources", "spring.main.web-application-type"));
        var environment = context.getEnvironment();
        environment.getPropertySources().addFirst(new PropertySource<Object>("recorder") {
            @Override
            public @Nullable Object getProperty(String property) {
                read.add(property);
                return null;
            }
        });
        // Runs after all configuration classes are parsed, and before the post-processors that are beans.
        context.addBeanFactoryPostProcessor(beans -> {
            environment.getPropertySources().remove("recorder");
            // Conditions only compare it with management.server.port, which is recorded as unset.
            read.remove("server.port");
            read.removeIf(name -> SWITCHES.containsKey(name.replace("[0]", "")));
            read.forEach(name -> index.setProperty(SpringAot.SETTING + name, SpringAot.describe(environment, name)));
            OptionalBeans.find(beans).forEach((name, source) -> index.setProperty(SpringAot.OPTIONAL + name, source));
            // The check would reject the made-up settings. Its definition stays, so it runs at every real start.
            beans.registerSingleton("protectedMode", (BeanFactoryPostProcessor) _ -> {});
        });
    }

    /** Most members never serve a page. The server's unit tests run without Spring AOT, and check every controller. */
    private static void deferConsole(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            if (name.startsWith("dev.roster.console.")
                    && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                    && bean.getMetadata().isAnnotated(Controller.class.getName())) {
                bean.setLazyInit(true);
            }
        }
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-parameters", "-encoding", "UTF-8", "-d",
                        getSettings().getClassOutput().toString(), "-cp",
                        System.getProperty("java.class.path") + File.pathSeparator + getSettings().getClassOutput()));
        filesIn(getSettings().getSourceOutput()).forEach(source -> arguments.add(source.toString()));
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("The generated bean definitions do not compile");
        }
    }

    private void addTo(Path jar) throws IOException {
        Path classes = getSettings().getClassOutput();
        index.setProperty(SpringAot.LIBRARIES, SpringAot.libraries());
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Writer out = Files.newBufferedWriter(zip.getPath(SpringAot.INDEX))) {
            index.store(out, null);
            for (Path file : filesIn(classes)) {
                Path entry = zip.getPath("/" + classes.relativize(file));
                Files.createDirectories(entry.getParent());
                Files.copy(file, entry);
            }
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
