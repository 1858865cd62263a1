/**
 * The agent: a process on each host that speaks to the servers by their API, as any client does. It has no store and decides no
 * rights (decision 28). This package has what its parts share; {@code boot.AgentProgram} puts them together.
 */
@NullMarked
package dev.roster.server.agent;

import org.jspecify.annotations.NullMarked;
