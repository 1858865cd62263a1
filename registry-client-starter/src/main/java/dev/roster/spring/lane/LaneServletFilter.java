package dev.roster.spring.lane;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.filter.OncePerRequestFilter;

/** Moves the mark from a servlet request to its thread. */
final class LaneServletFilter extends OncePerRequestFilter implements Ordered {
    private static final String ATTRIBUTE = Lane.class.getName();

    private final IncomingMarks marks;

    LaneServletFilter(IncomingMarks marks) {
        this.marks = marks;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        List<String> baggage = Collections.list(request.getHeaders(Baggage.HEADER));
        // An async dispatch gets the request without its mark.
        String lane = request.getAttribute(ATTRIBUTE) instanceof String known
                ? known
                : marks.lane(request::getHeader, baggage);
        if (lane == null && !Baggage.mentionsLane(baggage)) {
            chain.doFilter(request, response);
            return;
        }
        if (lane != null) {
            request.setAttribute(ATTRIBUTE, lane);
            Lane.CURRENT.set(lane);
        }
        try {
            chain.doFilter(new Unmarked(request), response);
        } finally {
            Lane.CURRENT.remove();
        }
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return GrpcServlet.serves(request);
    }

    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    /** Before the observation filter, where tracers read baggage. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    private final class Unmarked extends HttpServletRequestWrapper {
        Unmarked(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable String getHeader(String name) {
            Enumeration<String> values = getHeaders(name);
            return values.hasMoreElements() ? values.nextElement() : null;
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            return Collections.enumeration(marks.visible(name, Collections.list(super.getHeaders(name))));
        }

        @Override
        public Enumeration<String> getHeaderNames() {
            return Collections.enumeration(
                    Collections.list(super.getHeaderNames()).stream().filter(name -> getHeader(name) != null).toList());
        }
    }
}
