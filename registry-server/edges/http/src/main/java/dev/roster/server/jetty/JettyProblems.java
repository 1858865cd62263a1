package dev.roster.server.jetty;

import dev.roster.server.problem.ProblemReport;
import dev.roster.server.web.MalformedAddress;
import dev.roster.server.web.ProblemWriter;
import dev.roster.server.web.WebProblems;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Responds with a problem document to what Jetty rejects before Spring sees it: an invalid request line, oversized
 * headers, an ambiguous path. The response does not mention Jetty.
 */
public final class JettyProblems extends ErrorHandler {
    /** Jetty's placeholder path for an unreadable request line. */
    private static final String UNREAD = "/badMessage";

    private final ProblemWriter problems;

    public JettyProblems(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = request.getAttribute(ERROR_EXCEPTION) instanceof HttpException refused
                ? refused.getCode()
                : response.getStatus();
        if (HttpStatus.hasNoBody(status)) {
            callback.succeeded();
            return true;
        }
        String given = request.getHttpURI() == null ? null : request.getHttpURI().getPath();
        String path = given == null ? "/" : given;
        if (status == HttpStatus.BAD_REQUEST_400
                && MalformedAddress.isOfPage(path, request.getHeaders().get(HttpHeader.ACCEPT))) {
            response.setStatus(HttpStatus.FOUND_302);
            response.getHeaders().put(HttpHeader.LOCATION, MalformedAddress.PAGE);
            callback.succeeded();
            return true;
        }
        if (path.equals(UNREAD)) {
            // The kind of client is unknown: browsers follow this header, programs read the document.
            response.getHeaders().put("Refresh", "0; url=" + MalformedAddress.PAGE);
        }
        ProblemReport report = status == HttpStatus.BAD_REQUEST_400 && path.contains("//")
                ? ProblemReport.ofRefusedPath(path)
                : WebProblems.ofStatus(status);
        byte[] body = problems.encode(report, path, null);
        response.setStatus(report.kind().status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, ProblemWriter.MEDIA_TYPE);
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.getHeaders().put("X-Content-Type-Options", "nosniff");
        response.write(true, ByteBuffer.wrap(body), callback);
        return true;
    }
}
