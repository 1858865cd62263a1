/**
 * The agent: a per-host process that uses the servers' API like any client. It has no store and makes no access
 * decisions (decision 28). This package holds shared types; {@code boot.AgentProgram} wires the parts.
 */
@NullMarked
package dev.roster.server.agent;

import org.jspecify.annotations.NullMarked;
