package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocuments;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Files that Spring reads as one, such as {@code application.yml} and {@code application.properties}. An application
 * imports one item for them, so they become the documents of one YAML text, in Spring's order. A comment on the line
 * between two files names them, which lets an export take them apart again.
 */
final class JoinedFiles {
    /** Lowest precedence first. */
    private static final List<String> EXTENSIONS = List.of("yaml", "yml", "properties");
    private static final Pattern BETWEEN = Pattern.compile("^--- # (\\S+) overrides (\\S+)\n", Pattern.MULTILINE);
    private static final Pattern SEPARATOR = Pattern.compile("[#!]?---\\s*");

    /** A file, named from the folder of the first one. */
    record Part(String name, String text) {
        DocumentFormat format() {
            return name.toLowerCase(Locale.ROOT).endsWith(".properties")
                    ? DocumentFormat.PROPERTIES
                    : DocumentFormat.YAML;
        }
    }

    private JoinedFiles() {}

    static boolean isSpringFile(String name) {
        return rank(name) >= 0;
    }

    private static int rank(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 1 ? -1 : EXTENSIONS.indexOf(name.substring(dot + 1).toLowerCase(Locale.ROOT));
    }

    /** Sorts files by Spring's precedence, in which the subfolder {@code config} wins. */
    static List<ArchiveEntry> lowestFirst(List<ArchiveEntry> files) {
        return files.stream().sorted(Comparator.comparingInt((ArchiveEntry file) -> file.folder().length())
                .thenComparingInt(file -> rank(file.name()))).toList();
    }

    /** Returns the text of the item for valid files, of which later ones win. */
    static String join(List<Part> parts) {
        StringBuilder text = new StringBuilder();
        Part previous = null;
        for (Part part : parts) {
            if (previous != null) {
                text.append(text.isEmpty() || text.charAt(text.length() - 1) == '\n' ? "" : "\n").append("--- # ")
                        .append(part.name).append(" overrides ").append(previous.name).append('\n');
            }
            text.append(
                    part.format() == DocumentFormat.YAML ? part.text : convert(DocumentFormat.PROPERTIES, part.text));
            previous = part;
        }
        return text.toString();
    }

    /** Returns the names of the files that a text was joined from; none for any other text. */
    static List<String> names(String text) {
        return BETWEEN.matcher(text).results().flatMap(line -> Stream.of(line.group(2), line.group(1))).distinct()
                .toList();
    }

    /** Returns the files that give a YAML text when they are joined; none if it has been edited into another form. */
    static List<Part> split(String text) {
        List<String> names = names(text);
        String[] texts = BETWEEN.split(text, -1);
        if (names.size() != texts.length || !names.stream().allMatch(JoinedFiles::isSpringFile)) {
            return List.of();
        }
        List<Part> parts = IntStream.range(0, texts.length).mapToObj(i -> new Part(names.get(i), texts[i]))
                .map(part -> part.format() == DocumentFormat.YAML
                        ? part
                        : new Part(part.name, convert(DocumentFormat.YAML, part.text)))
                .toList();
        try {
            return join(parts).equals(text) ? parts : List.of();
        } catch (MalformedEntryException e) {
            return List.of();
        }
    }

    /** Writes properties as flat YAML or the reverse, line by line, with their comments and documents. */
    private static String convert(DocumentFormat from, String text) {
        SpringDocuments loaded = SpringDocuments.load(from, text);
        boolean toYaml = from == DocumentFormat.PROPERTIES;
        if (toYaml && !loaded.complete()) {
            throw new MalformedEntryException(
                    ImportError.of("has a properties file beside it that cannot be read in full",
                            "fewer properties, or one file"));
        }
        Deque<DocumentProperty> open = loaded.documents().stream()
                .flatMap(document -> document.properties().values().stream())
                .collect(Collectors.toCollection(ArrayDeque::new));
        String separator = toYaml ? "---\n" : "#---\n";
        StringBuilder result = new StringBuilder();
        int document = open.isEmpty() ? 0 : open.getFirst().document();
        boolean continued = false;
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            String start = line.stripLeading();
            boolean isComment = !continued && (start.isEmpty() || start.startsWith("#") || start.startsWith("!"));
            if (!continued && SEPARATOR.matcher(line).matches() && !open.isEmpty()
                    && open.getFirst().document() > document) {
                result.append(separator);
                document = open.getFirst().document();
            } else if (isComment) {
                // YAML has more kinds of line breaks.
                result.append(start.startsWith("!") ? "#" : "")
                        .append(start.replaceAll("[\\p{Cc}\\u2028\\u2029&&[^\\t]]", " "))
                        .append('\n');
            }
            continued = !isComment && UnnamedFormat.isContinued(line);
            while (!open.isEmpty() && (open.getFirst().line() <= number || number == lines.size())) {
                DocumentProperty property = open.removeFirst();
                result.append(property.document() > document ? separator : "").append(entry(property, toYaml));
                document = property.document();
            }
        }
        return result.toString();
    }

    private static String entry(DocumentProperty property, boolean yaml) {
        if (yaml) {
            return ConfigExports.quoted(property.path()) + ": " + ConfigExports.quoted(property.value()) + "\n";
        }
        PropertiesText text = new PropertiesText();
        text.add(property.path(), property.value());
        return text.toString();
    }
}
