package dev.roster.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every test class of the project is in exactly one tier, so that none is left out of all builds by accident. */
class TiersTest {

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path SOURCES = Path.of("src", "test", "java");
    private static final Set<String> TIERS = Set.of("core", "compat", "faults", "e2e", "long");

    private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"?([^\")]*)");
    private static final Pattern METHOD_TAG = Pattern.compile("(?m)^ +@Tag\\(\"?([^\")]*)");
    private static final Pattern LONG = Pattern.compile("(?m)^ *@Tag\\(\"(long|matrix)\"");
    private static final Pattern TEST = Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
    private static final Pattern INHERITED = Pattern.compile("(?m)^(public )?(abstract class|interface) ");
    private static final Pattern SWITCHED_OFF = Pattern.compile("(?m)^@(EnabledIfSystemProperty|Disabled)\\b");

    @Test
    void everyTestClassIsInExactlyOneTier() throws IOException {
        List<Path> sources = testSources();
        List<String> errors = new ArrayList<>();
        for (Path source : sources) {
            String name = source.getFileName().toString().replace(".java", "");
            errors(name, Files.readString(source)).forEach(error -> errors.add(name + ": " + error));
            if (name.endsWith("IT") && !Files.readString(pomOf(source)).contains("maven-failsafe-plugin")) {
                errors.add(name + ": its module does not run maven-failsafe-plugin");
            }
        }

        assertThat(sources).anyMatch(source -> source.endsWith("ArchitectureTest.java"));
        assertThat(errors).as("see docs/internals/building.md#tiers").isEmpty();
    }

    @Test
    void everyLongTestIsInExactlyOneShard() throws IOException {
        List<String> entries = Files.readAllLines(PROJECT.resolve(".ci/shards")).stream()
                .filter(line -> !line.startsWith("#")).flatMap(line -> Stream.of(line.split(" +")).skip(1)).toList();
        List<String> used = new ArrayList<>();
        for (Path source : testSources()) {
            String name = source.getFileName().toString().replace(".java", "");
            if (name.endsWith("IT") && LONG.matcher(Files.readString(source)).find()) {
                String folder = source.getParent().getFileName().toString();
                assertThat(entries).as("the shard of %s in .ci/shards", name).containsAnyOf(name, folder);
                used.add(entries.contains(name) ? name : folder);
            }
        }

        assertThat(entries).doesNotHaveDuplicates().isSubsetOf(used);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AIT   | class AIT {}                                  | needs exactly one
            AIT   | @Tag("e2e")~@Tag("long")                      | needs exactly one
            AIT   | @Tag("e2e")~@Tag("slow")                      | unknown tag
            AIT   | @Tag("e2e")~class AIT {~    @Tag("faults")    | only be tagged long
            AIT   | @Tag("e2e")~@EnabledIfSystemProperty          | belongs in long
            ATest | @Tag("long")                                  | always in core
            ACase | class ACase {~    @Test                       | must end in Test or IT
            """)
    void findsAClassInNoTierOrInSeveral(String name, String source, String error) {
        assertThat(errors(name, source.replace('~', '\n'))).singleElement().asString().contains(error);
    }

    private static List<String> errors(String name, String source) {
        List<String> classTags = CLASS_TAG.matcher(source).results().map(tag -> tag.group(1)).toList();
        List<String> methodTags = METHOD_TAG.matcher(source).results().map(tag -> tag.group(1)).toList();
        List<String> errors = new ArrayList<>();
        if (!name.endsWith("IT")) {
            if (!classTags.isEmpty() || !methodTags.isEmpty()) {
                errors.add("a *Test is always in core; rename it to *IT to give it a tag");
            }
            if (!name.endsWith("Test") && TEST.matcher(source).find() && !INHERITED.matcher(source).find()) {
                errors.add("has tests, so its name must end in Test or IT");
            }
            return errors;
        }
        if (classTags.stream().filter(TIERS::contains).count() != 1) {
            errors.add("needs exactly one @Tag of " + TIERS + ", has " + classTags);
        }
        classTags.stream().filter(tag -> !TIERS.contains(tag) && !tag.equals("matrix"))
                .forEach(tag -> errors.add("unknown tag " + tag));
        if (!methodTags.stream().allMatch("long"::equals)) {
            errors.add("a method may only be tagged long, found " + methodTags);
        }
        if (SWITCHED_OFF.matcher(source).find() && !classTags.contains("long")) {
            errors.add("is switched off, so it belongs in long, whose profile switches it on");
        }
        return errors;
    }

    private static Path pomOf(Path source) {
        Path folder = source;
        while (!Files.exists(folder.resolve("pom.xml"))) {
            folder = folder.getParent();
        }
        return folder.resolve("pom.xml");
    }

    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = folder.getFileName().toString();
                boolean generated = name.startsWith(".") || name.equals("target") || name.equals("node_modules");
                return generated && !folder.equals(PROJECT) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java") && file.toString().contains(SOURCES.toString())) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }
}
