/**
 * Choosing among the instances of a service, in Spring Cloud LoadBalancer: by lane, tags, rules, zone, weight and age; and the eviction of its
 * cache when a service changes. Settings are {@code roster.load-balancer.*}.
 *
 * <p>Offers the same choice to gRPC channels, as {@link dev.roster.spring.loadbalancer.InstanceChooser}.
 *
 * <p>An operator's weight takes precedence over the metadata's, and that over the registration's. The caller's zone is
 * {@code roster.discovery.zone} or {@code spring.cloud.loadbalancer.zone}. LoadBalancer's cache stays in use for other
 * registries, and is evicted at each change. Retries, hints and transformers work as usual. With
 * {@code @ImportHttpServices}, the group is the service's name.
 *
 * <p>These settings replace the starter's choice of an instance:
 * <ul>
 * <li>{@code spring.cloud.loadbalancer.configurations} with anything but {@code default}: all services
 * <li>{@code spring.cloud.loadbalancer.clients.<service>.configurations}, or a {@code ServiceInstanceListSupplier} of
 *     the application's own: that service
 * <li>{@code roster.load-balancer.enabled=false}, needed beside {@code @LoadBalancerClients(defaultConfiguration = …)}:
 *     all services
 * </ul>
 *
 * <p>Context paths. If the chosen instance has the metadata {@code context-path=/shop}, a call of
 * {@code http://stock/items} goes to {@code /shop/items}. That holds for {@code RestClient}, {@code WebClient}, the
 * WebFlux gateway, and whatever else asks {@code LoadBalancerClient} for the URI. A path that begins with the context
 * path stays as it is, so write {@code /shop/shop} in full. {@code roster.load-balancer.context-path.enabled=false}
 * turns this off.
 */
@NullMarked
package dev.roster.spring.loadbalancer;

import org.jspecify.annotations.NullMarked;
