/**
 * Namespaces backed by a branch of a Git repository. What a fetched commit publishes is stored in one
 * transaction. Independent of any Git library and of HTTP.
 *
 * <p>Keys, each below {@code config/git/}:
 * <ul>
 * <li>{@code source/<namespace>}: the repository settings, with encrypted credentials
 * <li>{@code applied/<namespace>}: the commit that the items reflect
 * <li>{@code file/<namespace>/<path>}: item and blob of each file of that commit
 * <li>{@code former/<namespace>/<item>}: the path of a deleted item's file, for an undo
 * <li>{@code fetch/<namespace>}: the result of the last fetch
 * <li>{@code request/<namespace>}: written to ask for a fetch
 * <li>{@code parts/<lease>/<part>}: a large transaction while it is prepared
 * </ul>
 *
 * <p>A webhook call only triggers a fetch. It is authenticated by {@code X-Hub-Signature-256} (GitHub),
 * {@code X-Gitlab-Token}, {@code X-Gitea-Signature} or {@code X-Hub-Signature} (Bitbucket). Polling continues, and
 * makes up for calls that are lost or exceed 2 MiB. The leader polls; requested fetches and edits run on the member
 * that is called. Each member keeps a shallow clone in its data directory until it stops.
 *
 * <h2>Design</h2>
 *
 * <p>Readers never touch Git, so all members serve the same validated commit.
 *
 * <p>Compares order fetches, not a lock. A fetch reads the revisions of the source, the applied commit and the last
 * fetch before it calls the host, and stores its result only if they still hold. Comparing commit ids would miss a
 * branch that is forced from A to B and back. It costs one small write for each poll.
 *
 * <p>A webhook writes a key. A fetch is due while that key is newer than the revision at which the last fetch began.
 * Calls merge, reach the leader from any member, and survive its death.
 *
 * <p>One guard for all writers. Every change of an item passes {@code ConfigReleases.commit}, which compares that the
 * namespace has no source, or hands the change upstream. An edit is pushed first and stored second, so a crash in
 * between is repaired by the next fetch.
 *
 * <p>A commit leaves out the files of applications that read a broken one. Such an application can see a newer shared
 * file beside its own older ones, unless {@code allOrNothing} is set. A file without a good version holds nothing back,
 * but its path is stored so that Config clients get an error instead of partial configuration. Tags and commits are
 * fetched by the member that is asked, and never stored.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>Serving from clones. Watches, history, grants and schemas would each need a second implementation.
 * <li>The import's reader. It drops files of unknown kinds, rejects two files of one name, and never deletes.
 * <li>Storing an edit first. If the host then rejects the push, applications run with what Git never had.
 * <li>Publishing every commit of a push. Applications would pass through states that were never meant to be released.
 * <li>The {@code git} program. The image has none, and it reads the machine's settings, keys and helpers.
 * <li>A field for the commit in each version. That is a new form of the most common record. The comment holds the id,
 *     and every client shows it.
 * <li>Holding back only the broken file. A property that moves between two files of an application would disappear.
 * <li>Holding back shared files for one application. An item has one current version, so that would stop all others.
 * <li>Publishing every tag. Repositories have thousands, and commit ids cannot be listed without the history.
 * </ul>
 */
@NullMarked
package dev.roster.server.config.git;

import org.jspecify.annotations.NullMarked;
