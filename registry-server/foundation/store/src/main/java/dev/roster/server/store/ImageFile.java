package dev.roster.server.store;

/**
 * Implemented by the output or input of an image that stays on disk. It learns where the image has rarely read values, so
 * that it can {@linkplain Value#moveTo move them out of the heap}. That changes neither the state nor the image.
 */
public interface ImageFile {

    /** The keys of document versions. All other values stay in the heap, so that reading them never waits for a disk. */
    Key COLD_PREFIX = Key.of("config/version/");

    /** A reference into a file takes 36 bytes of heap, so moving a smaller value gains little. */
    int MIN_COLD_BYTES = 128;

    static boolean isCold(Key key, Value value) {
        return value.size() >= MIN_COLD_BYTES && key.startsWith(COLD_PREFIX);
    }

    /**
     * Reports a cold value.
     *
     * @param distance from the next byte that will be written or read to the value's first byte; negative when reading
     */
    void locate(Value value, int distance);
}
