/**
 * What naming and configuration of Nacos share: gRPC and HTTP, connections and their pushes, login, tenants and errors.
 *
 * <p>{@code POST /nacos/v1/auth/login}, {@code /v1/auth/users/login} and {@code /v3/auth/user/login} take
 * {@code username} and {@code password}. Other calls carry the returned {@code accessToken} as a parameter or header.
 * It lasts a day, but a restart of all members invalidates it, so clients are told to log in every 30 s. A member logs
 * each distinct denial once a minute, up to 20 a minute. A form is read in the charset of its {@code Content-Type}, by
 * default UTF-8. The gRPC port is always 1000 above the HTTP port.
 */
@NullMarked
package dev.roster.server.protocol.nacos;

import org.jspecify.annotations.NullMarked;
