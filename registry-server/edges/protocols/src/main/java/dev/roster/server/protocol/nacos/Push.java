package dev.roster.server.protocol.nacos;

import tools.jackson.databind.node.ObjectNode;

/**
 * A request of the server to a client.
 *
 * @param type name of the client's class for it
 * @param body a new object, to which the id of the request is added
 */
public record Push(String type, ObjectNode body) {}
