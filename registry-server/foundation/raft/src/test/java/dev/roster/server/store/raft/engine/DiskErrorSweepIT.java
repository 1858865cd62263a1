package dev.roster.server.store.raft.engine;

import org.junit.jupiter.api.Tag;

/** {@link DiskErrorSweepTest} for every operation. */
@Tag("long")
class DiskErrorSweepIT extends DiskErrorSweepTest {

    @Override
    int step() {
        return 1;
    }
}
