package dev.roster.server.protocol.etcd.v3;

import java.util.List;

/** Some calls of etcd's API that belong together. Every bean of this type is served. */
public interface EtcdService {

    /** Returns the calls. Called only at startup. */
    List<Call<?>> calls();
}
