package dev.roster.server.protocol.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.kv.znodes.ZnodeException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ProblemTable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class ZnodeProblemsTest extends ServerTest {

    @Autowired
    private ProblemTable problems;

    @Test
    void theServerDoesNotTakeAZnodeErrorForAnInternalOne() {
        assertThat(problems.find(new ZnodeException(ZnodeException.Reason.SESSION_EXPIRED)).map(ProblemReport::kind))
                .contains(ProblemKind.SESSION_NOT_FOUND);
    }
}
