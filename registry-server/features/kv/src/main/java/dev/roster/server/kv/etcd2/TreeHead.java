package dev.roster.server.kv.etcd2;

/**
 * The tree's header. Every change rewrites it, so one compare detects a concurrent writer.
 *
 * @param index number of changes so far
 * @param oldest index of the oldest event in the window
 * @param windowBytes size of the events in the window
 * @param nodes number of files and directories
 */
record TreeHead(long index, long oldest, long windowBytes, long nodes) {

    static final TreeHead EMPTY = new TreeHead(0, 1, 0, 0);
}
