/**
 * Choosing among the instances of a service, in Spring Cloud LoadBalancer: by lane, tags, rules, zone, weight and age; and the eviction of its
 * cache when a service changes. Settings are {@code roster.load-balancer.*}.
 *
 * <p>Offers the same choice to gRPC channels, as {@link dev.roster.spring.loadbalancer.InstanceChooser}.
 *
 * <p>Weights, context paths and custom load balancers are described in the manual: docs/reference/starter.md.
 */
@NullMarked
package dev.roster.spring.loadbalancer;

import org.jspecify.annotations.NullMarked;
