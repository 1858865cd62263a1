package dev.roster.spring.calls;

import feign.Capability;
import feign.Client;
import feign.Request;
import feign.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import org.springframework.aot.hint.annotation.Reflective;

/** Watches the response bodies of Feign's load-balanced calls. Public only because Feign calls it by reflection. */
public final class FeignCalls implements Capability {

    FeignCalls() {}

    @Override
    @Reflective
    public Client enrich(Client client) {
        return (request, options) -> {
            CallWatch watch = CallWatch.offer();
            try {
                return watched(request, client.execute(request, options), watch);
            } finally {
                CallWatch.take();
            }
        };
    }

    private static Response watched(Request request, Response response, CallWatch watch) throws IOException {
        Response.Body body = response.body();
        if (!watch.awaitsBody() || body == null || body.isRepeatable()) {
            watch.end(false);
            return response;
        }
        Integer length = body.length();
        WatchedBody watched = new WatchedBody(watch, request.httpMethod().name(), response.status(),
                length == null || response.headers().containsKey("content-encoding") ? -1 : length);
        return response.toBuilder().body(new WatchedFeignBody(body, watch, watched)).build();
    }

    /** Closing only the stream would not release the connection of every client. */
    private record WatchedFeignBody(Response.Body body, CallWatch watch, WatchedBody watched) implements Response.Body {

        @Override
        public Integer length() {
            return body.length();
        }

        @Override
        public boolean isRepeatable() {
            return false;
        }

        @Override
        public InputStream asInputStream() throws IOException {
            return watched.wrap(body.asInputStream());
        }

        @Override
        public Reader asReader(Charset charset) throws IOException {
            return new InputStreamReader(asInputStream(), charset);
        }

        @Override
        public void close() throws IOException {
            watch.end(false);
            body.close();
        }
    }
}
