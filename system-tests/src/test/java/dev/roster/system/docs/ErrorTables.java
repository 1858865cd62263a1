package dev.roster.system.docs;

import dev.roster.server.problem.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Error codes, from {@link ProblemKind}. A constant's comment gives the cause, then optionally "Fix:" and the fix. */
final class ErrorTables {
    private static final Pattern CONSTANT = Pattern.compile(Markdown.JAVADOC + "([A-Z_]+)\\(");

    private ErrorTables() {}

    static String all() {
        Map<String, String> comments = CONSTANT
                .matcher(ProjectFiles.read(ProjectFiles.matching(".*/server/problem/ProblemKind.java").getFirst()))
                .results().collect(Collectors.toMap(found -> found.group(2), found -> found.group(1)));
        Map<String, List<String>> rows = new TreeMap<>();
        for (ProblemKind kind : ProblemKind.values()) {
            String[] parts = Markdown
                    .ofJavadoc(Objects.requireNonNull(comments.get(kind.name()), kind + " needs a Javadoc comment"))
                    .split(" Fix: ", 2);
            rows.computeIfAbsent("## HTTP " + kind.status(), _ -> new ArrayList<>())
                    .add(Markdown.row(Markdown.code(kind.code()), parts[0], parts.length > 1 ? parts[1] : ""));
        }
        return Markdown.sections(rows, "Code", "Cause", "Fix");
    }
}
