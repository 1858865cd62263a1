package dev.roster.server.kv.znodes;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A step of a write, validated when it runs. Version -1 matches any. Data buffers must not be modified afterwards. */
public sealed interface Change {

    /** Returns the path as the client gave it. */
    String path();

    /** Creates a znode. A sequential one has the next number of its parent added to the path. */
    record Create(String path, @Nullable ByteBuffer data, Acl acl, Znode.Kind kind, boolean sequential,
            long ttlMillis) implements Change {}

    /** Deletes a znode without children. */
    record Delete(String path, int version) implements Change {}

    /** Replaces the data. */
    record SetData(String path, @Nullable ByteBuffer data, int version) implements Change {}

    /** Replaces the ACL, which has a version of its own. */
    record SetAcl(String path, Acl acl, int version) implements Change {}

    /** Changes nothing, but fails the write unless the znode has this version. */
    record Check(String path, int version) implements Change {}
}
