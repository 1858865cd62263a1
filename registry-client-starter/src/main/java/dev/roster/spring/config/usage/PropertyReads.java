package dev.roster.spring.config.usage;

import dev.roster.spring.config.live.NonBlockingRefreshScope;
import dev.roster.spring.config.load.ItemSources;
import java.lang.StackWalker.StackFrame;
import java.util.AbstractMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * An empty property source before all others, which records which code reads which property from the environment. That
 * finds conditions and calls of {@code Environment.getProperty}, which no bean definition shows.
 *
 * <p>A start asks for thousands of Spring's own properties, so of those only the name is recorded. For all other reads
 * the stack is inspected, a limited number of times per name between two refreshes. Beyond that, a read costs one map
 * lookup, and the name's readers count as not known.
 */
public final class PropertyReads extends MapPropertySource {
    private static final int MAX_NAMES = 20_000;
    private static final int MAX_INSPECTIONS = 256;
    private static final List<String> FRAMEWORK = List.of("spring.", "server.", "management.", "logging.", "roster.",
            "resilience4j.");

    /** Classes between a reader and this source. */
    private static final List<String> PLUMBING = List.of(PropertyReads.class.getName(), "java.", "jdk.", "kotlin.",
            "com.ulisesbocchio.",
            "org.springframework.core.", "org.springframework.util.", "org.springframework.boot.context.properties.",
            "org.springframework.context.support.PropertySourcesPlaceholderConfigurer",
            "org.springframework.beans.factory.support.AbstractBeanFactory",
            "org.springframework.beans.factory.config.EmbeddedValueResolver");

    /** Classes that read properties without using them, or whose use is known otherwise. */
    private static final List<String> OBSERVERS = List.of("dev.roster.spring.config.",
            "org.springframework.boot.actuate.env.", "org.springframework.boot.actuate.info.",
            "org.springframework.cloud.logging.");

    private final Map<String, Reads> bySpelling = new ConcurrentHashMap<>();
    private final Map<String, Reads> byName = new ConcurrentHashMap<>();
    private volatile @Nullable Thread starting = Thread.currentThread();
    private volatile @Nullable Thread ignored;

    /** When a property was read. */
    enum Time {
        /** By the thread that starts the application. */
        START,
        /** While a bean was created later. */
        LATE_CREATION,
        /** While a bean in {@code @RefreshScope} was created, which the next refresh repeats. */
        REFRESH,
        /** At any other time. */
        RUN
    }

    /** How a property was read. {@code @ConfigurationProperties} are not recorded. */
    public enum Way {
        PLACEHOLDER, BINDER, DIRECT
    }

    /** The method that read a property. */
    public record Reader(String type, String method, Time time, Way way) {

        private static final Pattern CONDITION = Pattern.compile(".*Condition(\\$.*)?");

        /** Returns whether it decides which beans exist, as {@code @ConditionalOnProperty} does. */
        public boolean isCondition() {
            return CONDITION.matcher(type).matches();
        }
    }

    private static final class Reads {
        final Set<Reader> readers = new CopyOnWriteArraySet<>();
        final AtomicInteger inspections = new AtomicInteger();
        volatile boolean unattributed;
        volatile boolean missed;
    }

    public PropertyReads() {
        super(ItemSources.READS, new Handle());
        ((Handle) getSource()).reads = this;
    }

    /** Returns an environment's recorder, or an empty, incomplete one if it has none. */
    public static PropertyReads of(ConfigurableEnvironment environment) {
        PropertySource<?> source = environment.getPropertySources().get(ItemSources.READS);
        return source != null && source.getSource() instanceof Handle handle && handle.reads != null
                ? handle.reads
                : new PropertyReads();
    }

    @Override
    public boolean containsProperty(String name) {
        return getProperty(name) != null;
    }

    @Override
    public @Nullable Object getProperty(String name) {
        if (Thread.currentThread().equals(ignored)) {
            return null;
        }
        Reads reads = bySpelling.get(name);
        if (reads == null) {
            if (bySpelling.size() >= MAX_NAMES) {
                return null;
            }
            reads = byName.computeIfAbsent(key(name), key -> new Reads());
            bySpelling.put(name, reads);
        }
        boolean atStart = Thread.currentThread().equals(starting);
        if (atStart && startsWithAny(name, FRAMEWORK)) {
            reads.unattributed = true;
        } else if (!reads.missed) {
            if (reads.inspections.incrementAndGet() > MAX_INSPECTIONS) {
                reads.missed = true;
                return null;
            }
            Reader reader = StackWalker.getInstance().walk(frames -> reader(frames, atStart));
            if (reader != null) {
                reads.readers.add(reader);
            }
        }
        return null;
    }

    private static @Nullable Reader reader(Stream<StackFrame> stack, boolean atStart) {
        Way way = Way.DIRECT;
        for (Iterator<StackFrame> frames = stack.iterator(); frames.hasNext();) {
            StackFrame frame = frames.next();
            String type = frame.getClassName();
            if (type.endsWith(".ConfigurationPropertiesBinder")) {
                return null;
            } else if (type.endsWith(".bind.Binder")) {
                way = Way.BINDER;
            } else if (type.endsWith(".AbstractBeanFactory")) {
                way = Way.PLACEHOLDER;
            } else if (!startsWithAny(type, PLUMBING)) {
                return startsWithAny(type, OBSERVERS)
                        ? null
                        : new Reader(type, frame.getMethodName(), time(frames, atStart, way), way);
            }
        }
        return null;
    }

    private static Time time(Iterator<StackFrame> callers, boolean atStart, Way way) {
        Time time = atStart ? Time.START : Time.RUN;
        // Placeholders are many, and their annotations say more than their stack.
        while (way != Way.PLACEHOLDER && callers.hasNext()) {
            String type = callers.next().getClassName();
            if (type.endsWith(".DefaultSingletonBeanRegistry")) {
                return atStart ? Time.START : Time.LATE_CREATION;
            } else if (type.endsWith(".GenericScope") || type.startsWith(NonBlockingRefreshScope.class.getName())) {
                time = Time.REFRESH;
            }
        }
        return time;
    }

    private static boolean startsWithAny(String text, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (text.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** The same for all spellings of a name, and cheaper than a {@link ConfigurationPropertyName}. */
    private static String key(String name) {
        StringBuilder key = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (Character.isLetterOrDigit(c)) {
                key.append(Character.toLowerCase(c));
            }
        }
        return key.toString();
    }

    /** Returns the names that were asked for, whether they are set or not: the application's first, then Spring's. */
    public List<String> names() {
        Map<Boolean, List<String>> isSprings = bySpelling.keySet().stream().sorted()
                .collect(Collectors.partitioningBy(name -> startsWithAny(name, FRAMEWORK)));
        return Stream.of(false, true).map(isSprings::get).flatMap(List::stream).toList();
    }

    /** Runs work whose reads are not recorded, so that they use up no inspections. One thread at a time. */
    public <T> T unnoted(Supplier<T> work) {
        ignored = Thread.currentThread();
        try {
            return work.get();
        } finally {
            ignored = null;
        }
    }

    public Set<Reader> readers(ConfigurationPropertyName property) {
        Reads reads = byName.get(key(property.toString()));
        return reads == null ? Set.of() : reads.readers;
    }

    /** Returns whether the start read one of Spring's own properties, by binding it or otherwise. */
    boolean wasReadAtStart(ConfigurationPropertyName property) {
        Reads reads = byName.get(key(property.toString()));
        return reads != null && reads.unattributed;
    }

    /** Returns whether a property was read more often than the stack is inspected. */
    boolean hasMissedReaders(ConfigurationPropertyName property) {
        Reads reads = byName.get(key(property.toString()));
        return reads != null && reads.missed;
    }

    /** Renews the limit of inspections, which the reads of the refreshes themselves would use up over time. */
    public void beforeRefresh() {
        byName.values().forEach(reads -> reads.inspections.set(0));
    }

    /** Returns whether every name has been noted since the start. */
    boolean isComplete() {
        return !bySpelling.isEmpty() && bySpelling.size() < MAX_NAMES;
    }

    /** Records that the application has started. */
    public void started() {
        starting = null;
    }

    /** The empty map of this source, by which it is found inside a wrapper such as Jasypt's. */
    private static final class Handle extends AbstractMap<String, Object> {
        private @Nullable PropertyReads reads;

        @Override
        public Set<Entry<String, Object>> entrySet() {
            return Set.of();
        }
    }
}
