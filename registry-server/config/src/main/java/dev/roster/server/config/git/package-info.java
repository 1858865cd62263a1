/**
 * Namespaces backed by a branch of a Git repository. Each fetched commit is published in one transaction or rejected as
 * a whole. Independent of any Git library and of HTTP.
 *
 * <p>Keys, each below {@code config/git/}:
 * <ul>
 * <li>{@code source/<namespace>}: the repository settings, with encrypted credentials
 * <li>{@code applied/<namespace>}: the commit that the items reflect
 * <li>{@code file/<namespace>/<path>}: item and blob of each file of that commit
 * <li>{@code fetch/<namespace>}: the result of the last fetch
 * <li>{@code request/<namespace>}: written to ask for a fetch
 * <li>{@code parts/<lease>/<part>}: a large transaction while it is prepared
 * </ul>
 */
@NullMarked
package dev.roster.server.config.git;

import org.jspecify.annotations.NullMarked;
