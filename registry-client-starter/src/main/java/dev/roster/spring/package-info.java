/**
 * Roster in a Spring Boot application: the starter. Each feature has a package of its own; a package offers others as little as it
 * can, and none depends on one that stands below it here:
 *
 * <ul>
 * <li>{@link dev.roster.spring.client}: the connection
 * <li>{@link dev.roster.spring.discovery}: finding services
 * <li>{@link dev.roster.spring.loadbalancer}: choosing among the instances of a service
 * <li>{@link dev.roster.spring.grpc}: gRPC channels to a service
 * <li>{@link dev.roster.spring.health}: what the application says of itself
 * <li>{@link dev.roster.spring.registration}: being found
 * <li>{@link dev.roster.spring.config}: being configured
 * <li>{@link dev.roster.spring.metadata}: which properties the application reads
 * <li>{@link dev.roster.spring.actuator}: what an operator sees
 * <li>{@link dev.roster.spring.container}: Roster in a container of a test or of a developer
 * </ul>
 *
 * <p>It never keeps an application from starting because Roster is away, unless configuration is required of which there is
 * no last good copy. Must not know HTTP nor JSON: that is the client's.
 *
 * <h2>Supported applications</h2>
 *
 * <p>It works in servlet, reactive and other applications, with and without Spring Cloud LoadBalancer, Actuator and
 * Spring Cloud Gateway ({@code ClassPathMatrixTest}, {@code ClassPathMatrixIT}). Both starters are built from the same
 * sources. {@code BootLinesIT} runs one application per line of Spring Boot, and all combinations with
 * {@code -Droster.matrix.wide=true}.
 *
 * <p>The native hints cover all wire records and {@code @RosterConfigListener} methods. An application that imports
 * {@code roster:} must have that import during ahead-of-time processing, which fixes the starter's conditions.
 */
@NullMarked
package dev.roster.spring;

import org.jspecify.annotations.NullMarked;
