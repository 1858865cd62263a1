/**
 * The agent's copy of the services of a namespace, from which {@code protocol.dns} answers.
 */
@NullMarked
package dev.roster.server.agent.dns;

import org.jspecify.annotations.NullMarked;
