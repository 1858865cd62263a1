package dev.roster.server.kv.etcd2;

/**
 * What every change of the tree rewrites, so that a writer learns by one compare whether another was first.
 *
 * @param index number of changes so far
 * @param oldest index of the oldest event in the window
 * @param windowBytes size of the events in the window
 * @param nodes number of files and directories
 */
record TreeHead(long index, long oldest, long windowBytes, long nodes) {

    static final TreeHead EMPTY = new TreeHead(0, 1, 0, 0);
}
