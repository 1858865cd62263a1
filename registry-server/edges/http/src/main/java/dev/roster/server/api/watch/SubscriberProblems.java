package dev.roster.server.api.watch;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.subscriber.Subscribers.TooManyFollowedException;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Maps the subscription limit of this member to a problem response. */
@Component
final class SubscriberProblems implements ProblemMapping<TooManyFollowedException> {

    /** Other streams may have ended by then. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    @Override
    public Class<TooManyFollowedException> family() {
        return TooManyFollowedException.class;
    }

    @Override
    public ProblemReport report(TooManyFollowedException exception) {
        return ProblemReport
                .of(ProblemKind.OVERLOADED, String.valueOf(exception.getMessage()))
                .withRetryAfter(RETRY_AFTER);
    }
}
