package dev.roster.server.kv;

/** The memory for the response of a read that may exceed {@link KeyLimits#MAX_ANSWER_BYTES}. */
@FunctionalInterface
public interface ReadBudget {

    /**
     * Called with the size of the whole response so far, before keys are copied into it. What it throws fails the read.
     *
     * @param bytes of keys and values
     */
    void reserve(int keys, long bytes);
}
