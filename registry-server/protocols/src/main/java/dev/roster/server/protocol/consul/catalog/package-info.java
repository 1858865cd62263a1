/**
 * Consul's agent, catalog, health and status, on the registry. A service of Consul is a persistent instance whose
 * origin keeps what Roster has no field for. Responses show the instances of every origin.
 *
 * <h2>Access</h2>
 *
 * <p>There is one data center, {@code dc1} by default. {@code DebugConfig} in {@code agent/self} has the ports and
 * features that clients such as Nomad detect. The token is in {@code X-Consul-Token}, {@code Authorization: Bearer} or
 * {@code ?token=}. Spring's client makes some calls without its token, so these need none: {@code status},
 * {@code catalog/datacenters}, {@code catalog/services}, {@code catalog/service}, {@code catalog/nodes},
 * {@code health/checks} and {@code agent/services}. They show such a caller no services. Waiting, filters and all other
 * calls return 403.
 *
 * <h2>Agents and nodes</h2>
 *
 * <p>A service of Consul is a persistent instance. Its node is named after its {@code Address}: the host name, or
 * {@code 10-0-0-7} for {@code 10.0.0.7}. Without an {@code Address} it has that of the connection. Roster's own
 * clients, DNS and checks also use that in place of an invalid host name such as {@code Büro-PC}. Its id in Roster is
 * {@code ID:node}, so equal IDs on different hosts do not collide. {@code zone}, {@code version} and {@code secure} in
 * {@code Meta} count for Roster's own clients too.
 * <ul>
 * <li>Several services with one ID come from one address, as behind NAT: All are kept. Reports go to the last one
 *     registered. Other changes return 409 unless the earlier ones are down. Give each its own ID
 * <li>Two addresses register the same ID and {@code Address}: Both are kept, and each client reaches its own. The
 *     second has a node such as {@code 10-0-0-7-from-10-0-0-8}. It replaces the first with {@code shared-agent=true},
 *     or if that has the same host name and port and no TTL check, like a restarted pod
 * <li>Several Nomad clients share an address, or {@code shared-agent} is on: Give each a user of its own. A Nomad
 *     client removes the {@code _nomad-} services that it does not run, so these are listed only for the user who
 *     registered them
 * <li>A client's address changes, as behind several proxies: Reports arrive if its user has registered just one such
 *     check. Other calls return 404. Set {@code shared-agent=true}, with unique IDs, and every client reaches all
 *     services
 * </ul>
 *
 * <p>Maintenance outlasts a new registration. {@code agent/maintenance} holds for the services of the caller's address,
 * which behind a proxy are those of all clients. A later service on their hosts is in maintenance too if its caller may
 * change one of them.
 *
 * <p>{@code catalog/register} names its own node, and its checks keep the status that they are given. A node exists
 * only while it has services. A change of a node is made service by service, for up to 1,000: repeat a call that has
 * failed. {@code catalog/deregister} removes only what came by this protocol.
 *
 * <h2>Roster's agent</h2>
 *
 * <p>It names its host in a header ({@code HostAgent}). Its services are on that host's node, and calls below
 * {@code agent} omit those of other such hosts. The header only narrows what the connection's address reaches, so
 * forging it gives no access to another node's services. Their active checks are stored as TTL checks, beside one for
 * {@code serfHealth}, which therefore counts towards the limit. A redefined check keeps its status until its first
 * result. A later registration without the agent drops these checks.
 *
 * <h2>Checks</h2>
 *
 * <p>{@code localhost} in a check stands for the service's address. {@code Output} keeps 512 characters, has no
 * response body, and does not change while a check passes.
 *
 * <p>Registering a check without a service needs {@code application} on all services, and one that members cannot run
 * is rejected. Sessions can depend on it. Outside this API it appears as an instance of the service
 * {@code consul-node}.
 *
 * <h2>Filters and blocking queries</h2>
 *
 * <p>Filter selectors are the fields of a response entry; {@code catalog/services} uses those of
 * {@code catalog/service}. An invalid or too expensive expression gets 400. The operators are:
 * <ul>
 * <li>texts, numbers, booleans: {@code ==}, {@code !=}
 * <li>texts, lists, keys of maps: {@code in}, {@code not in}, {@code contains}, {@code not contains}, {@code is empty},
 *     {@code is not empty}
 * <li>texts: {@code matches}, {@code not matches}, in the syntax of RE2
 * <li>expressions: {@code not}, {@code and}, {@code or}, parentheses
 * </ul>
 *
 * <p>A blocking query wakes as follows:
 * <ul>
 * <li>of one service: changes of that service; not for reports that change nothing
 * <li>{@code catalog/services} without a filter: changes of names and tags
 * <li>{@code agent/service/{id}?hash=}: changes of that definition
 * <li>the others on services and nodes: any change of the registry
 * </ul>
 *
 * <h2>Definition files</h2>
 *
 * <p>The keys {@code service}, {@code services}, {@code check} and {@code checks} are read, from UTF-8 or UTF-16.
 * {@code deregister-critical-after} does not apply. A rejected service is logged and retried while other changes
 * proceed. An invalid file's earlier services stay, even after a restart. Only a missing folder stops a member's start.
 *
 * <p>A check without {@code service_id} belongs to the host that it calls. If it names none, it belongs to the one
 * address of the services in its file, or else in the folder.
 *
 * <p>In files and in requests, a key that looks like a misspelling is rejected:
 * {@code Unknown key 'prot': did you mean Port?}. Other unknown keys are ignored with a warning. So are misspelt keys
 * in {@code catalog/register}, and in requests where their value is empty. In a file, a repeated key is rejected too.
 *
 * <h2>Prepared queries</h2>
 *
 * <p>A query selects by {@code Tags} ({@code !tag} excludes), {@code ServiceMeta}, {@code NodeMeta},
 * {@code OnlyPassing} and {@code IgnoreCheckIDs}. One with a {@code Session} ends with that session. A template of the
 * type {@code name_prefix_match} can use {@code ${name.full}}, {@code ${name.prefix}}, {@code ${name.suffix}} and
 * {@code ${match(N)}}.
 *
 * <p>Failover. If no local instance matches, a query tries the data centers in its {@code Failover}. These are names of
 * data centers that this cluster follows; unknown ones are skipped. {@code NearestN} takes the first N of
 * {@code follows}. A data center with a broken link is tried last, with its last known instances. Without
 * {@code Failover}, a query returns only local instances.
 *
 * <p>Rights. Grants treat a query like a service of the query's name, or like its service if it has no name. Reading it
 * takes {@code reader}, and changing it {@code application}. A template takes that role on all services. Running a
 * query takes only {@code reader} on the service that it selects.
 *
 * <p>Unlike in Consul:
 * <ul>
 * <li>{@code Token} is ignored with a warning, and not stored. A query runs with the rights of its caller; in DNS it
 *     finds only the services that DNS exposes.
 * <li>{@code Near} puts the instances of that node first, and only over HTTP. There are no round-trip times.
 * <li>Other data centers send only healthy instances, without node metadata. {@code IgnoreCheckIDs} has no effect
 *     there, and {@code NodeMeta} matches none.
 * <li>{@code IgnoreCheckIDs} does not override maintenance. {@code Connect}, {@code SamenessGroup} and {@code Peer}
 *     outside {@code Targets} are rejected.
 * </ul>
 *
 * <h2>Events</h2>
 *
 * <p>A client gets the events whose filters match its agent, as far as it may read that agent's services. Filters apply
 * when a client first lists an event, so a new host also gets earlier events. Firing needs {@code application} and
 * listing {@code reader}.
 */
@NullMarked
package dev.roster.server.protocol.consul.catalog;

import org.jspecify.annotations.NullMarked;
