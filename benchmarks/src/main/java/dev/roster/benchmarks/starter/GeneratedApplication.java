package dev.roster.benchmarks.starter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/**
 * The application of {@link ManyBeans}, with as many properties as beans. Of every ten beans, one has five
 * {@code @ConfigurationProperties}, four use that bean (one of them in its constructor), and five have a {@code @Value}.
 * It measures itself, and prints each result as a line {@code RESULT name value}. {@link #PLAIN_CLASS} only starts it,
 * and needs no starter.
 *
 * @param classes the directory of its class files
 * @param properties its configuration, without {@link #CHANGED}
 */
record GeneratedApplication(Path classes, String properties) {
    static final String PLAIN_CLASS = "generated.Application";
    static final String PROBING_CLASS = "generated.Probe";
    static final String READY = "READY";

    /** The property that the benchmark changes whenever the application prints {@link #AWAITS_CHANGE}. */
    static final String CHANGED = "group0.field0";
    static final String AWAITS_CHANGE = "AWAITS CHANGE";

    private static final String MAIN = """
            package generated;

            import dev.roster.spring.config.*;
            import java.lang.management.*;
            import java.util.*;
            import java.util.concurrent.*;
            import org.springframework.beans.factory.annotation.Value;
            import org.springframework.boot.SpringApplication;
            import org.springframework.boot.autoconfigure.SpringBootApplication;
            import org.springframework.boot.context.properties.ConfigurationProperties;
            import org.springframework.context.*;
            import org.springframework.stereotype.Component;

            @SpringBootApplication
            public class Application {
                static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
                static final Map<Long, Long> NANOS = new HashMap<>();

                static long nanosOfAllThreads() {
                    for (long id : THREADS.getAllThreadIds()) {
                        NANOS.merge(id, THREADS.getThreadCpuTime(id), Math::max);
                    }
                    return NANOS.values().stream().mapToLong(Long::longValue).sum();
                }

                static ConfigurableApplicationContext start(String[] args) {
                    var context = SpringApplication.run(Application.class, args);
                    System.out.println("RESULT elapsed " + ManagementFactory.getRuntimeMXBean().getUptime() * 1_000_000);
                    System.out.println("RESULT main " + THREADS.getCurrentThreadCpuTime());
                    System.out.println("RESULT start " + nanosOfAllThreads());
                    return context;
                }

                public static void main(String[] args) {
                    start(args);
                    System.out.println("READY");
                }
            }

            class Probe {
                static final ThreadMXBean THREADS = Application.THREADS;
                static final BlockingQueue<RosterConfigEvent> EVENTS = new LinkedBlockingQueue<>();

                public static void main(String[] args) throws Exception {
                    var context = Application.start(args);
                    context.addApplicationListener(event -> {
                        if (event instanceof PayloadApplicationEvent<?> one && one.getPayload() instanceof RosterConfigEvent found) {
                            EVENTS.add(found);
                        }
                    });
                    Thread.sleep(2000);
                    PropertyForecasts forecasts = PropertyForecasts.of(context).orElseThrow();
                    for (String name : List.of("forecast", "repetition")) {
                        long before = THREADS.getCurrentThreadCpuTime();
                        var groups = forecasts.compute().groups();
                        System.out.println("RESULT " + name + " " + (THREADS.getCurrentThreadCpuTime() - before));
                        System.out.println("RESULT checksum " + groups.stream().flatMap(group -> group.names().stream()
                                .filter(property -> property.matches("(group|value)[0-9]+[.].*"))
                                .map(property -> property + group.state() + group.detail())).sorted().toList().hashCode());
                    }
                    for (int i = 0; i < 6; i++) {
                        long before = Application.nanosOfAllThreads();
                        System.out.println("AWAITS CHANGE");
                        RosterConfigEvent event = EVENTS.poll(2, TimeUnit.MINUTES);
                        if (!(event instanceof RosterConfigEvent.Applied)
                                || !context.getBean(Group0.class).getField0().equals("changed" + i)) {
                            System.out.println("The change was not applied: " + event);
                            Runtime.getRuntime().halt(1);
                        }
                        // The report of a change follows within a second.
                        Thread.sleep(1200);
                        System.out.println("RESULT " + (i == 0 ? "first" : "later") + " " + (Application.nanosOfAllThreads() - before));
                    }
                    Runtime.getRuntime().halt(0);
                }
            }
            """;

    /** Generates and compiles it. */
    static GeneratedApplication of(int beans, Path directory, String classPath) throws IOException {
        StringBuilder source = new StringBuilder(MAIN);
        StringBuilder properties = new StringBuilder();
        for (int group = 0; group < beans / 10; group++) {
            source.append(tenBeans(group));
            for (int i = 0; i < 5; i++) {
                properties.append("value%d.text%d: a\n".formatted(group, i));
                properties.append(group == 0 && i == 0 ? "" : "group%d.field%d: a\n".formatted(group, i));
            }
        }
        Path classes = Files.createDirectories(directory.resolve("classes"));
        Path file = Files.writeString(directory.resolve("Application.java"), source);
        if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "--release", "17", "-proc:none",
                "-parameters", "-cp", classPath, "-d", classes.toString(), file.toString()) != 0) {
            throw new IllegalStateException("the generated application does not compile");
        }
        return new GeneratedApplication(classes, properties.toString());
    }

    private static String tenBeans(int group) {
        StringBuilder members = new StringBuilder();
        StringBuilder beans = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            members.append("""
                    private String field%1$d;
                    public String getField%1$d() { return field%1$d; }
                    public void setField%1$d(String value) { field%1$d = value; }
                    """.formatted(i));
            beans.append("""
                    @Component class Value%1$dx%2$d {
                        @Value("${value%1$d.text%2$d}") private String text;
                        String text() { return text; }
                    }
                    """.formatted(group, i));
        }
        for (int i = 0; i < 3; i++) {
            beans.append("""
                    @Component class Reader%1$dx%2$d {
                        private final Group%1$d group;
                        Reader%1$dx%2$d(Group%1$d group) { this.group = group; }
                        String read() { return group.getField%2$d(); }
                    }
                    """.formatted(group, i));
        }
        return beans + """
                @Component class Copier%1$d {
                    private final String copy;
                    Copier%1$d(Group%1$d group) { copy = group.getField3(); }
                }
                @Component @ConfigurationProperties("group%1$d") class Group%1$d { %2$s }
                """.formatted(group, members);
    }
}
