/**
 * Offers commands as tools of the Model Context Protocol. The SDK has a server for each generation of the protocol, and
 * the client's first message selects one.
 */
@NullMarked
package dev.roster.cli.mcp;

import org.jspecify.annotations.NullMarked;
