package dev.roster.spring.calls;

import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;

/** Counts the requests of a WebFlux application, outside its exception handlers. */
record ServedHttpHandler(ServedCounter counter, HttpHandler next) implements HttpHandler {

    @Override
    public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
        ServedCounter.Open open = counter.begin(request.getPath().value(), request.getHeaders().getFirst("User-Agent"));
        if (open == null) {
            return next.handle(request, response);
        }
        return Mono.defer(() -> next.handle(request, response)).doFinally(signal -> {
            if (signal == SignalType.CANCEL && !response.isCommitted()) {
                counter.timeOut(open);
            } else {
                HttpStatusCode status = response.getStatusCode();
                counter.end(open, signal == SignalType.ON_ERROR ? 500 : status == null ? 200 : status.value());
            }
        });
    }
}
