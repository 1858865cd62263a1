/**
 * Service connections: where Roster is when Boot has started it in a container, by Testcontainers or by Docker Compose. Boot finds these
 * classes; an application that uses neither loads none of them.
 *
 * <p>Offers nothing to other packages.
 *
 * <p>A container counts as Roster if it is a {@code RosterContainer}, its image is named {@code roster}, or its service
 * connection has that name (in Compose, the label {@code org.springframework.boot.service-connection}). Testcontainers
 * supplies the address and the admin's password. Docker Compose supplies only the address: set
 * {@code ROSTER_SECURITY_ADMINPASSWORDFILE} in the container, and give the application
 * {@code roster.client.username=admin} and that password. Both use Boot's SSL bundle settings.
 */
@NullMarked
package dev.roster.spring.container;

import org.jspecify.annotations.NullMarked;
