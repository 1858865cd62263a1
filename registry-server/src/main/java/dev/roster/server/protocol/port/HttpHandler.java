package dev.roster.server.protocol.port;

/** Answers requests of HTTP/1.1. */
@FunctionalInterface
public interface HttpHandler {

    /** Takes a request whose body has been read, and answers now or later. Must not block. */
    void handle(HttpExchange exchange);
}
