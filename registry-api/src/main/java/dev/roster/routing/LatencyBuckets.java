package dev.roster.routing;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The latency histogram of call reports. Bucket {@code i} ends at 2^(i/2) ms; the last also takes all slower calls. */
public final class LatencyBuckets {
    /** The number of buckets. */
    public static final int COUNT = 31;

    private static final double[] BOUNDS = IntStream.range(0, COUNT)
            .mapToDouble(i -> Math.scalb(i % 2 == 0 ? 1 : Math.sqrt(2), i / 2)).toArray();

    private LatencyBuckets() {}

    /** Returns the bucket of a latency. */
    public static int of(double millis) {
        int found = Arrays.binarySearch(BOUNDS, millis);
        return Math.min(found < 0 ? -found - 1 : found, COUNT - 1);
    }

    /** Returns the inclusive upper bound of a bucket. */
    public static double upperMillis(int bucket) {
        return BOUNDS[bucket];
    }
}
