package dev.roster.spring.lane;

import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/** Moves the mark from a WebFlux request to Reactor's context. A web filter would run after tracers have read baggage. */
record LaneHttpHandler(IncomingMarks marks, HttpHandler next) implements HttpHandler {

    @Override
    public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
        List<String> baggage = request.getHeaders().getOrEmpty(Baggage.HEADER);
        String lane = marks.lane(request.getHeaders()::getFirst, baggage);
        if (lane == null && !Baggage.mentionsLane(baggage)) {
            return next.handle(request, response);
        }
        HttpHeaders visible = new HttpHeaders();
        request.getHeaders()
                .forEach((name, values) -> marks.visible(name, values).forEach(value -> visible.add(name, value)));
        Mono<Void> handled = next.handle(new ServerHttpRequestDecorator(request) {
            @Override
            public HttpHeaders getHeaders() {
                return visible;
            }
        }, response);
        return lane == null ? handled : handled.contextWrite(context -> context.put(Lane.KEY, lane));
    }
}
