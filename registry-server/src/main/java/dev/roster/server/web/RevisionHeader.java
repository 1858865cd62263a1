package dev.roster.server.web;

import dev.roster.server.admission.RevisionSource;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * The header {@code Roster-Revision} of every answer of the API. By default it carries the revision that this member had when the
 * request came in: a bound from below of what the answer shows. A handler that knows better (the revision of the view it
 * read, or of the change it made) sets it, and must do so after a change, so that the caller can ask for at least that
 * revision elsewhere.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20)
public final class RevisionHeader extends OncePerRequestFilter {

    /** Name of the header. */
    public static final String NAME = "Roster-Revision";

    private final RevisionSource revisions;

    RevisionHeader(RevisionSource revisions) {
        this.revisions = revisions;
    }

    /** Sets the revision of an answer in place of the default. */
    public static void set(HttpServletResponse response, long revision) {
        response.setHeader(NAME, Long.toString(revision));
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !ApiPaths.isApi(request);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        set(response, revisions.current());
        chain.doFilter(request, new OneRevision(response));
    }

    /** Spring adds the headers of a {@code ResponseEntity} to those there are; this header must not appear twice. */
    private static final class OneRevision extends HttpServletResponseWrapper {
        OneRevision(HttpServletResponse response) {
            super(response);
        }

        @Override
        public void addHeader(String name, String value) {
            if (name.equalsIgnoreCase(NAME)) {
                super.setHeader(name, value);
            } else {
                super.addHeader(name, value);
            }
        }
    }
}
