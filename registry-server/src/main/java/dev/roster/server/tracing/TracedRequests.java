package dev.roster.server.tracing;

import java.time.Instant;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Notes the requests that have published something, whether a direct handler or Spring MVC answers them. A request and its commit may be
 * on different threads, so they find each other by the id of the request.
 */
public final class TracedRequests extends Handler.Wrapper {
    private final Commits commits;

    /** Makes it around all other handlers. */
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
