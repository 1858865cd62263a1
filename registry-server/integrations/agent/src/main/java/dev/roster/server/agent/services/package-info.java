/** Registers and checks the services on the agent's host, from a folder of definitions and from container labels. */
@NullMarked
package dev.roster.server.agent.services;

import org.jspecify.annotations.NullMarked;
