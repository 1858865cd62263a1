package dev.roster.server.store.raft.engine;

import org.junit.jupiter.api.Tag;

/** {@link RaftSimulationTest} with many seeds. */
@Tag("long")
class RaftSimulationIT extends RaftSimulationTest {

    @Override
    int defaultSeeds() {
        return 100;
    }
}
