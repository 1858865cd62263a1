package dev.roster.server.web;

import dev.roster.server.cpu.FairCpuExecutor.WorkRefusedException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Maps rejections of CPU-heavy work to problems. */
@Component
final class WorkProblems implements ProblemMapping<WorkRefusedException> {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    @Override
    public Class<WorkRefusedException> family() {
        return WorkRefusedException.class;
    }

    @Override
    public ProblemReport report(WorkRefusedException exception) {
        return ProblemReport.of(ProblemKind.OVERLOADED, exception.getMessage()).withRetryAfter(RETRY_AFTER);
    }
}
