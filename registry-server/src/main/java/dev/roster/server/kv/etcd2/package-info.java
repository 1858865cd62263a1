/**
 * The tree of files and directories that clients of etcd v2 expect, with an index that counts its changes one by one, times to
 * live, and a window of the last events. {@link dev.roster.server.kv.etcd2.NodeTree} is the way in. It knows no HTTP.
 */
@NullMarked
package dev.roster.server.kv.etcd2;

import org.jspecify.annotations.NullMarked;
