/**
 * The etcd v2 model: a tree of files and directories with an index that counts each change, TTLs, and a window of
 * recent events. {@link dev.roster.server.kv.etcd2.NodeTree} is the entry point. Independent of HTTP.
 */
@NullMarked
package dev.roster.server.kv.etcd2;

import org.jspecify.annotations.NullMarked;
