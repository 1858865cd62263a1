/** What naming and configuration of Nacos share: gRPC and HTTP, connections and their pushes, login, tenants and errors. */
@NullMarked
package dev.roster.server.protocol.nacos;

import org.jspecify.annotations.NullMarked;
