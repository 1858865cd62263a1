package dev.roster.server.protocol.port;

/** Handles HTTP/1.1 requests. */
@FunctionalInterface
public interface HttpHandler {

    /** Handles a request whose body has been read, and responds now or later. Must not block. */
    void handle(HttpExchange exchange);
}
