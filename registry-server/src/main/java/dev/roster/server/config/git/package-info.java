/**
 * Namespaces that follow a branch of a Git repository. Each commit that is fetched is published by one transaction, or refused whole.
 * Knows no library of Git and no HTTP.
 *
 * <p>Keys, each below {@code config/git/}:
 * <ul>
 * <li>{@code source/<namespace>}: what it follows, with the credentials encrypted
 * <li>{@code applied/<namespace>}: the commit that its items are of
 * <li>{@code file/<namespace>/<path>}: item and blob of each file of that commit
 * <li>{@code fetch/<namespace>}: what came of the last fetch
 * <li>{@code request/<namespace>}: written to ask for a fetch
 * <li>{@code parts/<lease>/<part>}: a large transaction while it is prepared
 * </ul>
 */
@NullMarked
package dev.roster.server.config.git;

import org.jspecify.annotations.NullMarked;
