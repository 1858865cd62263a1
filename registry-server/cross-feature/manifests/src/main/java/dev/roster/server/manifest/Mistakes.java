package dev.roster.server.manifest;

import dev.roster.api.Problem.Violation;
import dev.roster.internal.NearestName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the mistakes in manifests, so that one run reports several. */
final class Mistakes {

    private static final int MAX_REPORTED = 50;

    private final List<Violation> found = new ArrayList<>();

    /** One mistake. The field of its violation is the file. */
    static final class Mistake extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient Violation violation;

        Mistake(String file, @Nullable Integer line, @Nullable Integer column, String message) {
            super(message);
            violation = new Violation(file, null, message, line, column);
        }
    }

    /** Runs a step, and notes the mistake that ends it. */
    void collect(Runnable step) {
        try {
            step.run();
        } catch (Mistake mistake) {
            found.add(mistake.violation);
            if (found.size() >= MAX_REPORTED) {
                requireNone();
            }
        }
    }

    void requireNone() {
        if (found.isEmpty()) {
            return;
        }
        ProblemReport report = ProblemReport.of(ProblemKind.INVALID_ARGUMENT, "Found " + found.size()
                + (found.size() == 1 ? " mistake" : " mistakes") + ". Nothing was changed");
        found.sort(
                Comparator.comparing(Violation::field).thenComparing(one -> Objects.requireNonNullElse(one.line(), 0)));
        for (Violation violation : found) {
            report = report.withViolation(violation);
        }
        throw new ProblemException(report);
    }

    /** Returns " (did you mean 'name'?)", or an empty string. */
    static String suggestion(Collection<String> names, String given) {
        return names.stream().filter(name -> name.equalsIgnoreCase(given.replaceAll("[-_]", ""))).findFirst()
                .or(() -> NearestName.among(names, given)).map(name -> " (did you mean '" + name + "'?)").orElse("");
    }
}
