package dev.roster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.json.JsonParserFactory;

/**
 * What programs use of released versions is still there: public classes of the API's records, the client, the starter and the
 * test kit with their members, and the starter's properties with their defaults. Each released version has a file of that,
 * written by {@link #main}.
 */
class ReleasedApiTest {
    private static final List<String> RELEASES = List.of("/released/d517db3.txt", "/released/ad65d1c.txt",
            "/released/c92b3094.txt");
    private static final String PROPERTIES = "properties";

    /** What every object has. */
    private static final Set<String> COMMON = Set.of("boolean equals(Object)", "int hashCode()", "String toString()",
            "is Object");

    @Test
    void keepsClassesMembersAndProperties() throws IOException {
        for (String release : RELEASES) {
            Set<String> missing = new TreeSet<>();
            Set<String> added = new TreeSet<>();
            Map<String, Set<String>> released = read(release);
            assertThat(released).as(release).hasSizeGreaterThan(200).containsKey(PROPERTIES);
            released.forEach((name, members) -> {
                Set<String> now = name.equals(PROPERTIES) ? properties() : describe(name);
                members.stream().filter(member -> !now.contains(member)).forEach(
                        member -> missing.add(name + ": " + member));
                now.stream().filter(member -> member.startsWith("abstract ") && !members.contains(member)).forEach(
                        member -> added.add(name + ": " + member));
            });
            assertThat(missing).as("missing since %s", release).isEmpty();
            assertThat(added).as("what programs that implement a type of %s do not have", release).isEmpty();
        }
    }

    /** Returns the members by class, of lines that begin with a blank if they are of the class above. */
    private static Map<String, Set<String>> read(String release) {
        Map<String, Set<String>> released = new TreeMap<>();
        Set<String> members = new TreeSet<>();
        for (String line : lines(release)) {
            if (line.startsWith(" ")) {
                members.add(line.strip());
            } else {
                members = new TreeSet<>();
                released.put(line, members);
            }
        }
        return released;
    }

    private static List<String> lines(String resource) {
        try (InputStream in = Objects.requireNonNull(ReleasedApiTest.class.getResourceAsStream(resource))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what a class has for others: at least what it is, or nothing if it is not for them. */
    private static Set<String> describe(String name) {
        Set<String> members = new TreeSet<>();
        Class<?> type;
        try {
            type = Class.forName(name, false, ReleasedApiTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return members;
        }
        for (Class<?> outer = type; outer != null; outer = outer.getDeclaringClass()) {
            if (!isForOthers(outer.getModifiers())) {
                return members;
            }
        }
        members.add(type.isInterface() ? "interface" : "class");
        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                .forEach(parent -> members.add("is " + text(parent)));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            add(members, constructor, "new");
        }
        for (Method method : type.getDeclaredMethods()) {
            add(members, method, text(method.getReturnType()) + " " + method.getName());
        }
        for (Field field : type.getDeclaredFields()) {
            if (isForOthers(field.getModifiers()) && !field.isSynthetic()) {
                members.add(text(field.getType()) + " " + field.getName());
            }
        }
        members.removeAll(COMMON);
        return members;
    }

    private static void add(Set<String> members, Executable member, String text) {
        if (isForOthers(member.getModifiers()) && !member.isSynthetic()) {
            members.add((Modifier.isStatic(member.getModifiers()) ? "static " : "")
                    + (Modifier.isAbstract(member.getModifiers()) ? "abstract " : "") + text
                    + Arrays.stream(member.getParameterTypes()).map(ReleasedApiTest::text)
                            .collect(Collectors.joining(",", "(", ")")));
        }
    }

    private static boolean isForOthers(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String text(Class<?> type) {
        return type.getTypeName().replaceAll("^java\\.(lang|util|time)\\.", "");
    }

    private static Set<String> properties() {
        String metadata = String.join("", lines("/META-INF/spring-configuration-metadata.json"));
        Set<String> properties = new TreeSet<>();
        for (Object entry : (List<?>) JsonParserFactory.getJsonParser().parseMap(metadata).get("properties")) {
            Map<?, ?> property = (Map<?, ?>) entry;
            properties.add(property.get("name") + " " + property.get("type") + " = " + property.get("defaultValue"));
        }
        return properties;
    }

    /** Writes the file of a version that is about to be released: its path, then the jars to be described. */
    public static void main(String[] arguments) throws IOException {
        Map<String, Set<String>> types = new TreeMap<>(Map.of(PROPERTIES, properties()));
        for (String archive : List.of(arguments).subList(1, arguments.length)) {
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(archive));
                    Stream<Path> files = Files.walk(jar.getPath("/"))) {
                files.map(Path::toString).filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                        .map(file -> file.substring(1, file.length() - ".class".length()).replace('/', '.'))
                        .forEach(name -> types.put(name, describe(name)));
            }
        }
        List<String> lines = new ArrayList<>();
        types.forEach((name, members) -> {
            if (!members.isEmpty()) {
                lines.add(name);
                members.forEach(member -> lines.add(" " + member));
            }
        });
        Files.write(Path.of(arguments[0]), lines);
    }
}
