package dev.roster.server.web;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import org.springframework.stereotype.Component;

/** Maps the invalid arguments of every feature to problems. */
@Component
final class ArgumentProblems implements ProblemMapping<InvalidArgumentException> {
    @Override
    public Class<InvalidArgumentException> family() {
        return InvalidArgumentException.class;
    }

    @Override
    public ProblemReport report(InvalidArgumentException exception) {
        return ProblemReport.invalidArgument(exception.field(), exception.value(), exception.expected());
    }
}
