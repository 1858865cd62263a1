package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Limits: the values of constants whose Javadoc begins with "Limit (Area): ". A name with BYTES marks a size. */
final class LimitTables {
    private static final Pattern CONSTANT = Pattern.compile(Markdown.JAVADOC + "[\\w. ]+ ([A-Z][A-Z_0-9]*) =");
    private static final Pattern MARK = Pattern.compile("\\* Limit \\(");
    private static final Pattern LIMIT = Pattern.compile("Limit \\(([^)]+)\\): (.+?)\\.?");
    private static final Map<Long, String> SIZES = Map.of(1L, "bytes", 1L << 10, "KiB", 1L << 20, "MiB", 1L << 30,
            "GiB");
    private static final Map<Long, String> TIMES = Map.of(1L, "ms", 1_000L, "s", 60_000L, "min", 3_600_000L, "h",
            86_400_000L, "d");

    private LimitTables() {}

    static String all() throws IOException, ReflectiveOperationException {
        Map<String, List<String>> rows = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Path source : ProjectFiles.matching(".*/src/main/java/.*\\.java")) {
            String text = ProjectFiles.read(source);
            long unread = MARK.matcher(text).results().count();
            Matcher constant = CONSTANT.matcher(text);
            while (unread > 0 && constant.find()) {
                Matcher limit = LIMIT.matcher(Markdown.ofJavadoc(constant.group(1)));
                if (limit.matches()) {
                    String name = constant.group(2);
                    rows.computeIfAbsent("## " + limit.group(1), _ -> new ArrayList<>())
                            .add(Markdown.row(limit.group(2), format(name, value(source, name))));
                    unread--;
                }
            }
            assertThat(unread).as("limits in %s that are not on a constant", source).isZero();
        }
        return Markdown.sections(rows, "Limit", "Value");
    }

    private static Object value(Path source, String name) throws IOException, ReflectiveOperationException {
        String type = source.toString().replaceAll(".*/src/main/java/|\\.java$", "").replace('/', '.');
        Optional<Object> constant = compileTimeConstant(type, name);
        if (constant.isPresent()) {
            return constant.get();
        }
        List<Field> fields = Stream.of(Class.forName(type, false, LimitTables.class.getClassLoader()).getNestMembers())
                .flatMap(member -> Stream.of(member.getDeclaredFields())).filter(field -> field.getName().equals(name))
                .toList();
        assertThat(fields).as("%s in %s", name, source).hasSize(1);
        fields.getFirst().setAccessible(true);
        return fields.getFirst().get(null);
    }

    /** Reads the class file, since a class of the starter may not load without its optional dependencies. */
    private static Optional<Object> compileTimeConstant(String type, String name) throws IOException {
        try (InputStream file = LimitTables.class.getResourceAsStream("/" + type.replace('.', '/') + ".class")) {
            return ClassFile.of().parse(Objects.requireNonNull(file, type + " is not on the class path").readAllBytes())
                    .fields().stream().filter(field -> field.fieldName().equalsString(name)).findFirst()
                    .flatMap(field -> field.findAttribute(Attributes.constantValue()))
                    .map(value -> value.constant().constantValue());
        }
    }

    static String format(String name, Object value) {
        return switch (value) {
            case Duration time -> inLargestUnit(time.toMillis(), TIMES);
            case Number size when name.contains("BYTES") -> inLargestUnit(size.longValue(), SIZES);
            case Integer _,Long _ -> String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
            case Number fraction -> fraction.toString();
            default -> throw new IllegalArgumentException(name + " is neither a number nor a Duration");
        };
    }

    /** Never rounds. */
    private static String inLargestUnit(long amount, Map<Long, String> units) {
        long unit = units.keySet().stream().filter(size -> amount % size == 0).reduce(1L, Math::max);
        return String.format(Locale.ROOT, "%,d %s", amount / unit, units.get(unit));
    }
}
