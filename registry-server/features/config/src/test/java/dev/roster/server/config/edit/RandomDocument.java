package dev.roster.server.config.edit;

import dev.roster.server.config.format.DocumentFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A generated text that knows the lines of each of its properties, independently of any parser. */
final class RandomDocument {
    private static final List<String> SCALARS = List.of("8080", "true", "some text", "'it''s'", "\"a \\\" # b\"",
            "1.50",
            "jdbc:h2:mem:x", "订单 😀", "~", "", "!!str 5", "[]", "${other:1}", "2024-01-01");
    private static final List<String> VALUES = List.of("8080", "some text ", "a=b:c", "\\u00e4\\n", "订单 😀", "",
            "C:\\\\temp", "# no comment", "a,b");

    /**
     * Where a property is written.
     *
     * @param lines those of its key and value; for an inherited one, the line of the alias
     * @param comments the comment lines directly above
     * @param related what a deletion may touch too: parents, the previous comma, later elements of a properties list
     */
    record Written(List<Integer> lines, List<Integer> comments, List<Integer> related, Set<Trait> traits) {}

    /** What can justify a rejection. */
    enum Trait {
        ANCHORED, INHERITED, OVERRIDES, SHARES_LINE, NEXT_TO_SEPARATOR
    }

    final DocumentFormat format;
    final List<String> lines = new ArrayList<>();
    final List<Map<String, Written>> documents = new ArrayList<>();

    private final SplittableRandom random;
    private final List<String> ends;
    private final String step;
    private List<Integer> comments = List.of();
    private int keys;

    RandomDocument(DocumentFormat format, SplittableRandom random) {
        this.format = format;
        this.random = random;
        ends = pick(List.of(List.of("\n"), List.of("\r\n"), List.of("\r\n"), List.of("\n", "\r\n")));
        step = pick(List.of("  ", "    "));
        for (int i = pick(List.of(1, 1, 2, 3)); i > 0; i--) {
            documents.add(new HashMap<>());
            if (format == DocumentFormat.YAML) {
                yaml();
            } else {
                properties();
            }
        }
        if (chance(4)) {
            lines.add(lines.removeLast().replaceAll("\r?\n$", ""));
        }
    }

    /** Spring Boot would read a byte order mark in properties as part of a key, so only YAML gets one. */
    String mark() {
        return format == DocumentFormat.YAML && lines.size() % 5 == 0 ? "\uFEFF" : "";
    }

    String text() {
        return mark() + String.join("", lines);
    }

    private void yaml() {
        if (documents.size() > 1 || chance(5)) {
            line(pick(List.of("---", "--- # next")));
        }
        boolean anchors = chance(3);
        if (anchors) {
            int base = line("base: &base");
            leaf("base.size", line(step + "size: 5"), List.of(base), Trait.ANCHORED);
            leaf("base.mode", line(step + "mode: fast # default"), List.of(base), Trait.ANCHORED);
            leaf("limit", line("limit: &limit 10"), List.of(), Trait.ANCHORED);
        }
        mapping("", "", "", List.of(), 3 + random.nextInt(3));
        if (anchors) {
            int parent = line("merged:");
            leaf("merged.mode", line(step + "<<: *base"), List.of(), Trait.INHERITED);
            leaf("merged.size", line(step + "size: 7"), List.of(parent), Trait.OVERRIDES);
            leaf("merged.max", line(step + "max: *limit"), List.of(parent));
            int alias = line("same: *base # all of it");
            leaf("same.size", alias, List.of(), Trait.INHERITED);
            leaf("same.mode", alias, List.of(), Trait.INHERITED);
        }
    }

    /** @param firstPrefix what precedes the first key: the indentation, or a dash */
    private void mapping(String path, String firstPrefix, String indent, List<Integer> parents, int size) {
        for (int i = 0; i < size; i++) {
            String prefix = i == 0 ? firstPrefix : indent;
            comment(prefix.replace("- ", ""), "#");
            String key = key();
            String name = path.isEmpty() ? key : path + "." + key;
            String head = prefix + (chance(10) ? '"' + key + '"' : key) + ":";
            int first = lines.size();
            List<Integer> above = new ArrayList<>(parents);
            above.add(first);
            switch (random.nextInt(parents.size() < 2 ? 14 : 9)) {
                case 0 -> {
                    line(head + " " + pick(List.of("|", "|-", ">", ">-")) + trailing());
                    line(indent + step + "first line");
                    line(pick(List.of("", indent + step + "key: no")));
                    line(indent + step + "# no comment");
                    leaf(name, first, parents);
                }
                case 1 -> {
                    boolean quoted = chance(2);
                    line(head + (quoted ? " \"goes" : " goes"));
                    line(indent + step + (quoted ? "# on\"" : "on") + trailing());
                    leaf(name, first, parents);
                }
                case 9 -> {
                    line(head + " {a: 1, b: [x, 'y'], c: \"z\"}" + trailing());
                    List.of(".a", ".b[0]", ".b[1]", ".c")
                            .forEach(end -> leaf(name + end, first, parents, Trait.SHARES_LINE));
                }
                case 10 -> {
                    line(head + " [");
                    comments = List.of();
                    leaf(name + "[0]", line(indent + step + "one," + trailing()), List.of());
                    leaf(name + "[1]", line(indent + step + "two" + pick(List.of("", ",")) + trailing()),
                            List.of(first + 1));
                    line(indent + step + "]");
                }
                case 11 -> {
                    line(head + trailing());
                    list(name, indent + pick(List.of("", step)), above);
                }
                case 12, 13 -> {
                    line(head + trailing());
                    mapping(name, indent + step, indent + step, above, 1 + random.nextInt(3));
                }
                default -> leaf(name, line(head + " " + pick(SCALARS) + trailing()), parents);
            }
        }
    }

    private void list(String name, String indent, List<Integer> parents) {
        boolean mappings = chance(2);
        for (int i = 0, size = 1 + random.nextInt(3); i < size; i++) {
            if (mappings) {
                mapping(name + "[" + i + "]", indent + "- ", indent + "  ", parents, 1 + random.nextInt(2));
            } else {
                comment(indent, "#");
                leaf(name + "[" + i + "]", line(indent + "- " + pick(SCALARS) + trailing()), parents);
            }
        }
    }

    private void properties() {
        boolean separated = documents.size() > 1;
        if (separated) {
            line(pick(List.of("#---", "!---")));
        }
        for (int i = 0, size = 5 + random.nextInt(8); i < size; i++) {
            comments = List.of();
            if (!separated || i > 0) {
                comment("", pick(List.of("#", "!")));
            }
            String name = pick(List.of("", "server.", "app.mail.")) + key();
            String separator = pick(List.of("=", "=", " = ", ": ", " "));
            int first = lines.size();
            Trait[] traits = separated && i == 0 ? new Trait[]{Trait.NEXT_TO_SEPARATOR} : new Trait[0];
            switch (random.nextInt(10)) {
                case 0 -> {
                    line(name + separator + "one, \\");
                    line("    # two, \\");
                    line("\tthree");
                    leaf(name, first, List.of(), traits);
                }
                case 1 -> {
                    leaf(name + "[0]", line(name + "[0]=a"), List.of(first + 1), traits);
                    leaf(name + "[1]", line(name + "[1]=b"), List.of());
                }
                case 2 -> {
                    line(name + "[]=a, b\\,c, d");
                    leaf(name + "[0]", first, List.of(), traits);
                    leaf(name + "[1]", first, List.of(), Trait.SHARES_LINE);
                    leaf(name + "[2]", first, List.of(), Trait.SHARES_LINE);
                }
                default ->
                    leaf(name, line((chance(8) ? "  " : "") + name + separator + pick(VALUES)), List.of(), traits);
            }
        }
    }

    private void comment(String indent, String mark) {
        if (chance(6)) {
            line("");
        }
        int first = lines.size();
        for (int i = pick(List.of(0, 0, 0, 1, 2)); i > 0; i--) {
            line(indent + mark + pick(List.of(" a note", "old: value", " 注释 😀")));
        }
        comments = IntStream.range(first, lines.size()).boxed().toList();
    }

    private void leaf(String name, int first, List<Integer> related, Trait... traits) {
        documents.getLast().put(name, new Written(IntStream.range(first, lines.size()).boxed().toList(), comments,
                related, new HashSet<>(List.of(traits))));
        comments = List.of();
    }

    private String key() {
        return pick(List.of("port", "max-size", "com.shop.key", "名")) + keys++;
    }

    private String trailing() {
        return chance(4) ? "  # note" : "";
    }

    private int line(String text) {
        lines.add(text + pick(ends));
        return lines.size() - 1;
    }

    private boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
