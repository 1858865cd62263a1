/**
 * Finding services: Spring Cloud's {@code DiscoveryClient} and {@code ReactiveDiscoveryClient}, answered from memory and kept up to
 * date by push.
 *
 * <p>Offers {@link dev.roster.spring.discovery.ServiceChangeListener} to whoever has to hear of changes at once,
 * {@link dev.roster.spring.discovery.ServiceView} to whoever shows what is followed, and the names of what an instance tells of
 * itself. {@code roster.discovery.*} are the settings of registration as well. Must not know LoadBalancer.
 *
 * <p>Lookups return instances that are {@code up} or {@code warning}, and also those that are {@code down} while the
 * service is below its protection threshold. The zone is in the metadata entry {@code zone}, where LoadBalancer expects
 * it. Beyond 1,000 watched services, each lookup costs a request. {@code getServices()} asks Roster every time, and
 * returns the last known names during an outage. Every change publishes a {@code HeartbeatEvent}, which makes Spring
 * Cloud Gateway rebuild its routes.
 */
@NullMarked
package dev.roster.spring.discovery;

import org.jspecify.annotations.NullMarked;
