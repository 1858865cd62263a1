/**
 * Spring Cloud's own servers and clients as processes, and the Roster that speaks their protocols.
 *
 * <h2>All clients under faults</h2>
 *
 * <p>{@code AllClientsIT} runs Spring applications on three members with security on. One has Spring Cloud Alibaba,
 * some Netflix and Config, some Consul, one Roster's starter. Consul's clients know one address, so they reach the
 * members through a TCP balancer. Each application must find a new service, take new configuration and call all others:
 * at first, without the old leader, and, in the long tier, after a restart of all members and after random kills.
 *
 * <p>The random kills hit the leader, a follower, two members or all. Meanwhile a {@code Crowd} of instances with a TTL
 * of 8 s lives and dies, by plain requests to Eureka's, Consul's and Roster's own API. Readers ask every member by
 * those three and by DNS, also while it starts. {@code CrowdJudge} expects:
 * <ul>
 * <li>Every response has each instance that sends heartbeats, once the margin after its first one is over.
 * <li>No response shows a dead instance as healthy after its TTL and the margin.
 * <li>A key of Consul is never read stale, and configuration is not after the margin.
 * <li>A lock of Consul has one holder at a time.
 * </ul>
 *
 * <p>The judge counts the TTL again where the leader does: after an election, after a second in which no heartbeat was
 * acknowledged, and while members start after the majority was gone. Its verdict gives the worst delay for each case,
 * and how many instances were shown for longer than elections alone would allow.
 * <ul>
 * <li>{@code roster.matrix.wide}. By default: Netflix on Boot 2.7 and 4.2, Consul on 3.5 and 4.2, with short intervals.
 *     Longer: {@code true}: both on 2.7, 3.5, 4.0, 4.1 and 4.2, with their default intervals.
 * <li>{@code roster.clients.seconds}. By default: one kill, of the leader. Longer: {@code 600}.
 * <li>{@code roster.clients.margin-seconds}. By default: 5. Longer: {@code 1}, on a machine that does nothing else.
 * <li>{@code roster.clients.seed}. By default: random, and printed. Longer: repeats the kills.
 * <li>{@code roster.nacos.lines}. By default: nacos-client 1.4 and 3.2 make all calls, before and after the leader is
 *     killed. Longer: {@code 1.4,2.2,2.3,2.4,2.5,3.2}, for {@code NacosLinesIT}, after
 *     {@code ./mvnw -f system-tests/nacos package}.
 * <li>{@code roster.nacos.events}. By default: each of them times 5 changes. Longer: {@code 1000}, on a machine that
 *     does nothing else.
 * </ul>
 *
 * <p>Sessions of Curator, one at each member, have to keep their locks, services and watches when the leader is killed.
 * {@code ZooKeeperSessionsIT} does only that, without the applications; it runs if {@code roster.zookeeper.kills} says
 * how many leaders to kill. {@code ConsulLocksIT} lets clients contend for a lock while leaders are paused and killed;
 * it runs if {@code roster.locks.changes} says how often.
 *
 * <p>A new line of Spring Boot needs a module in {@code system-tests/spring-cloud/clients}, a dependency in this
 * module's pom, and its number in {@code AllClientsIT}.
 */
@NullMarked
package dev.roster.system.cloud;

import org.jspecify.annotations.NullMarked;
