package dev.roster.server.api.config;

import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Maps a rejected edit to a problem. Its violations have the reason, and the other properties that are in the way. */
@Component
final class PropertyEditProblems implements ProblemMapping<PropertyEditException> {

    @Override
    public Class<PropertyEditException> family() {
        return PropertyEditException.class;
    }

    @Override
    public ProblemReport report(PropertyEditException e) {
        ProblemReport report = ProblemReport.of(ProblemKind.PROPERTY_NOT_EDITABLE, e.getMessage()).withViolation(
                "reason",
                e.reason().name().toLowerCase(Locale.ROOT), e.reason().fix());
        for (String other : e.others()) {
            report = report.withViolation("property", other, e.reason().fix());
        }
        return report;
    }
}
