/**
 * The HTTP API of Spring Cloud Config server, for its own clients (docs/reference/config-server.md).
 *
 * <p>Offers {@link dev.roster.server.protocol.config.ConfigServerHandler}. It parses paths, and formats and caches
 * responses. Which documents apply, and who may read them, is decided in {@code config.effective}.
 *
 * <h2>Requests</h2>
 *
 * <p>A request may name 20 applications, 20 profiles and 5 labels. An application's files may have 300 documents, and a
 * response 1,000 {@code {cipher}} values; more gets 400. Each member keeps up to 32 MiB of responses in memory,
 * decrypted secrets included. It checks items and rights before each use.
 *
 * <h2>Sources and labels</h2>
 *
 * <p>Documents with {@code on-profile}, profile groups, included profiles and relative imports work as on Config
 * server. Anonymous clients have rights only in the configured namespace. The files of a namespace are these:
 * <ul>
 * <li>follows Git: those of its commit, at the top and on the search paths
 * <li>any other: {@code conf/orders.yml} is the item {@code conf.orders.yml}, or else {@code conf.orders} if that is
 *     YAML. Items in JSON are sources too. The text file {@code nginx.conf} is the item {@code nginx.conf}, or else
 *     {@code <application>.nginx.conf}
 * </ul>
 *
 * <p>A label may be a tag or commit if {@code tagsAndCommits} is set. The member fetches it on first use, keeps it in
 * memory, and reads it again after the poll interval. While the repository is unreachable, labels that the member does
 * not have get 503. A member keeps 32 MiB of them and fetches at most 60 a minute. The source's folder and patterns
 * apply, and so do the caller's rights to items and secrets. Schemas do not.
 *
 * <h2>Consistency</h2>
 *
 * <p>Responses include everything published before. A member that reaches no leader within a second uses its own data,
 * or returns 503 if it has not caught up since its start.
 *
 * <p>A namespace that follows Git and has neither a commit nor items yet returns 503 with the reason. Applications then
 * fail to start, unless their import is {@code optional:}.
 *
 * <p>{@code version} is the Git commit, or else the revision of the last change to the application's items.
 * {@code state} changes only when one of its sources does. The client's {@code spring.cloud.config.watch} does not
 * poll: it refreshes once more after it has received a new {@code state}.
 *
 * <h2>Secrets</h2>
 *
 * <p>Anonymous clients never read secrets while security is on. {@code {cipher}} values in text files are not
 * decrypted. A value that the key does not open becomes {@code invalid.<name>} with {@code <n/a>}. The key serves all
 * labels, and only this port.
 *
 * <h2>Minor differences from Config server</h2>
 * <ul>
 * <li>name of a source. Config server: has the repository's URL. Roster: {@code roster:orders-prod.yml}.
 * <li>{@code state} with Git. Config server: empty. Roster: a hash of the sources' versions.
 * <li>{@code orders.YML}. Config server: not found on Linux. Roster: a source.
 * <li>an empty list over a filled one, merged. Config server: keeps the elements, or fails. Roster: empty.
 * <li>a key in brackets, in {@code .yml} and {@code .json}. Config server: split at its dots. Roster: kept whole.
 * <li>{@code Last-Modified} of files. Config server: sent. Roster: {@code ETag} in its place.
 * </ul>
 *
 * <p>These public repositories were compared with Config server 5.1.0, for every application and profile that their
 * files name:
 * <ul>
 * <li>{@code spring-cloud-samples/config-repo}. Commit: 9223983. Differences: none; {@code stores} fails on both,
 *     because it uses {@code spring.profiles}.
 * <li>{@code spring-petclinic/spring-petclinic-microservices-config}. Commit: 323993c. Differences: none.
 * <li>{@code spring-cloud-services-samples/cook-config}. Commit: 1892b93. Differences: none.
 * <li>{@code springframeworkguru/mssc-brewery-config-repo}. Commit: 7ce8874. Differences: none.
 * <li>{@code mosip/mosip-config}. Commit: 2cc684a, b5585df. Differences: Config server reads UTF-8 properties as ISO
 *     8859-1.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.config;

import org.jspecify.annotations.NullMarked;
