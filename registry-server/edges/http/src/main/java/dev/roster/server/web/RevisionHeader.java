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
 * Sets {@code Roster-Revision} on every API response. The default is this member's revision when the request arrived, a
 * lower bound. A handler may set the exact one, and must after a write, so that the client can require that revision at
 * another member.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20)
public final class RevisionHeader extends OncePerRequestFilter {

    public static final String NAME = "Roster-Revision";

    private final RevisionSource revisions;

    RevisionHeader(RevisionSource revisions) {
        this.revisions = revisions;
    }

    /** Sets the revision of a response in place of the default. */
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
