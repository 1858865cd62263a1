package dev.roster.server.tracing;

import java.time.Instant;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Records the requests that published something, whether served by a direct handler or Spring MVC. A request and its
 * commit may run on different threads, so they are matched by request id.
 */
public final class TracedRequests extends Handler.Wrapper {
    private final Commits commits;

    /** Wraps all other handlers. */
    public TracedRequests(Handler rest, Commits commits) {
        super(rest);
        this.commits = commits;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (!HttpMethod.GET.is(request.getMethod())) {
            Instant start = commits.now();
            Request.addCompletionListener(request, _ -> ended(request, response, start));
        }
        return super.handle(request, response, callback);
    }

    private void ended(Request request, Response response, Instant start) {
        String id = response.getHeaders().get("Request-Id");
        if (id != null && commits.awaits(id)) {
            HttpFields headers = request.getHeaders();
            commits.answered(id, new Commits.Answered(request.getMethod(), request.getHttpURI().getPath(),
                    response.getStatus(), start, commits.now(), headers.get("traceparent"), headers.get("tracestate")));
        }
    }
}
