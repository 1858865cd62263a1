/**
 * Namespaces backed by a branch of a Git repository. What a fetched commit publishes is stored in one
 * transaction. Independent of any Git library and of HTTP.
 *
 * <p>Keys, each below {@code config/git/}:
 * <ul>
 * <li>{@code source/<namespace>}: the repository settings, with encrypted credentials
 * <li>{@code applied/<namespace>}: the commit that the items reflect
 * <li>{@code options/<namespace>}, {@code outcome/<namespace>}: what release ad65d1c cannot read of these two
 * <li>{@code file/<namespace>/<path>}: item and blob of each file of that commit
 * <li>{@code fetch/<namespace>}: the result of the last fetch
 * <li>{@code request/<namespace>}: written to ask for a fetch
 * <li>{@code parts/<lease>/<part>}: a large transaction while it is prepared
 * </ul>
 */
@NullMarked
package dev.roster.server.config.git;

import org.jspecify.annotations.NullMarked;
