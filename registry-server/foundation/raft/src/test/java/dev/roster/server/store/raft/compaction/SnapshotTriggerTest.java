package dev.roster.server.store.raft.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotTriggerTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            48,   39999,   0,    false
            64,   100,     0,    true
            0,    40000,   20,   true
            256,  300000,  350,  false
            96,   360000,  350,  true
            352,  100,     350,  true
            """)
    void aSnapshotIsDueByTheSizeOfTheLogOrByItsEntries(long logMib, long entries, long snapshotMib, boolean due) {
        assertThat(SnapshotTaker.isDue(logMib << 20, entries, snapshotMib << 20)).isEqualTo(due);
    }
}
