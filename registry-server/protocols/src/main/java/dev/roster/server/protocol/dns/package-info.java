/**
 * Services and nodes by DNS, under the names that Consul gives them. It only reads the index of this member's registry.
 *
 * <p>DNS has no credentials, so queries bypass the call pipeline: access is granted by network, and all allowed clients
 * see the same services.
 *
 * <h2>Names</h2>
 *
 * <p>DNS serves one namespace, without TLS. The anonymous role has no effect on it.
 * <ul>
 * <li>{@code _orders._tcp.service.consul}, {@code _orders._tcp.consul}. Types: the same. Response: all instances;
 *     {@code _v2} in place of {@code _tcp} selects a tag.
 * <li>{@code db.query.consul}, {@code _db._tcp.query.consul}. Types: the same. Response: the result of a prepared
 *     query. Only on members that also serve Consul's API for this namespace.
 * <li>{@code 0a000007.addr.consul}. Types: A, AAAA. Response: the address that the name spells in hexadecimal.
 * <li>{@code 7.0.0.10.in-addr.arpa}, and {@code ip6.arpa}. Types: PTR. Response: the node of an instance with this
 *     address; its service if the node has another one.
 * <li>{@code consul}. Types: SOA, NS. Response: the member that was asked.
 * <li>The datacenter may stand before the domain: {@code orders.service.dc1.consul} or
 *     {@code orders.service.dc1.dc.consul}. It is set by {@code roster.protocol.consul.datacenter}.
 * <li>Case does not matter. Of two services that differ only in case, DNS names the one in lower case.
 * <li>{@code a.b.service.consul} means the service {@code a.b} if there is one, else the tag {@code a} of the service
 *     {@code b}.
 * <li>A node exists while it has an instance. It has the name that was declared in Consul's catalog, else the
 *     instance's host name, or its address with hyphens.
 * </ul>
 *
 * <h2>Which instances</h2>
 *
 * <p>An instance is named while it is {@code up} or {@code warning}. One with weight 0 is named only if there are no
 * others. A service that is below its protection threshold also names those that are {@code down}. With
 * {@code only-passing=true}, only {@code up} counts.
 *
 * <p>SRV records have priority 1 and the instance's weight as a whole number. The addresses of their targets come as
 * additional records.
 * <ul>
 * <li>an IP address, also as Eureka's {@code ipAddr}. A and AAAA: the address. Target of SRV:
 *     {@code <hex>.addr.dc1.consul}.
 * <li>only a host name. A and AAAA: left out if another instance has an address; else a CNAME to one of the hosts.
 *     Target of SRV: the host name.
 * </ul>
 *
 * <h2>Limits</h2>
 * <ul>
 * <li>a response by UDP: 512 bytes; with EDNS what the client says, up to 1,232. If exceeded: additional records are
 *     left out; then instances, with the flag TC, so that the client asks again by TCP.
 * <li>a response by TCP: 65,535 bytes: about 4,000 A or 1,400 SRV records. If exceeded: additional records are left
 *     out; then instances, at random.
 * <li>instances in a response: none ({@code max-answers}). If exceeded: instances are left out at random, without TC.
 * <li>responses by UDP to one address beyond loopback: 1,000 a second ({@code udp-rate}). If exceeded: an empty
 *     response with TC.
 * <li>time for the next query by TCP: 30 s. If exceeded: the connection is closed.
 * <li>queries that wait for forwarders: 256. If exceeded: {@code SERVFAIL}.
 * </ul>
 *
 * <p>An address outside {@code networks} or above its rate never gets more bytes than it sent. Each forwarder has about
 * 2 s before the next is asked; forwarders also resolve the host names of instances. Roster caches nothing and passes
 * no DNSSEC signatures on. It does not start with forwarders if {@code networks} has {@code 0.0.0.0/0} or {@code ::/0}.
 */
@NullMarked
package dev.roster.server.protocol.dns;

import org.jspecify.annotations.NullMarked;
