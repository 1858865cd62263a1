/**
 * The API v3 of etcd. Each of its calls is defined once, as a {@link dev.roster.server.protocol.etcd.v3.Call}, and this package serves it
 * by gRPC and by the JSON gateway, with etcd's headers and error texts. What the calls do is in the packages below, which this one does
 * not know.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3;

import org.jspecify.annotations.NullMarked;
