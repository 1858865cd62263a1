/**
 * Registers and checks what runs on the agent's host, as a folder of definitions and the labels of containers say.
 */
@NullMarked
package dev.roster.server.agent.services;

import org.jspecify.annotations.NullMarked;
