package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.measure.Latencies;
import java.io.IOException;
import java.time.Duration;

/** Connections that are ready to keep a cluster busy. */
interface Load {

    /** Asks for so long, then waits for what is under way. Both count as the time that it took. */
    Latencies run(Duration duration) throws IOException;
}
