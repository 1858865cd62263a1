/**
 * The HTTP API of Spring Cloud Config server, for its own clients (docs/reference/config-server.md).
 *
 * <p>Offers {@link dev.roster.server.protocol.config.ConfigServerHandler}. It parses paths, and formats and caches
 * responses. Which documents apply, and who may read them, is decided in {@code config.effective}.
 *
 * <p>These public repositories were compared with Config server 5.1.0, for every application and profile that their
 * files name. Only the last one differs, because Config server reads its UTF-8 properties as ISO 8859-1.
 * <ul>
 * <li>{@code spring-cloud-samples/config-repo} at 9223983; {@code stores} fails on both, because it uses
 *     {@code spring.profiles}
 * <li>{@code spring-petclinic/spring-petclinic-microservices-config} at 323993c
 * <li>{@code spring-cloud-services-samples/cook-config} at 1892b93
 * <li>{@code springframeworkguru/mssc-brewery-config-repo} at 7ce8874
 * <li>{@code mosip/mosip-config} at 2cc684a and b5585df
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.config;

import org.jspecify.annotations.NullMarked;
