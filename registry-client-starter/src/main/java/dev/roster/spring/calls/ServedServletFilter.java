package dev.roster.spring.calls;

import dev.roster.spring.lane.GrpcServlet;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.core.Ordered;

/** Counts the requests of a servlet application. An exception counts as an error, also after the status was sent. */
final class ServedServletFilter implements Filter, Ordered {
    private final ServedCounter counter;

    ServedServletFilter(ServedCounter counter) {
        this.counter = counter;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        ServedCounter.Open open = request.getDispatcherType() == DispatcherType.REQUEST
                && request instanceof HttpServletRequest http && !GrpcServlet.serves(http)
                        ? counter.begin(pathOf(http), http.getHeader("User-Agent"))
                        : null;
        if (open == null) {
            chain.doFilter(request, response);
            return;
        }
        boolean returned = false;
        try {
            chain.doFilter(request, response);
            returned = true;
        } finally {
            if (returned && request.isAsyncStarted()) {
                request.getAsyncContext().addListener(new Completion(open, (HttpServletResponse) response));
            } else {
                counter.end(open, returned ? ((HttpServletResponse) response).getStatus() : 500);
            }
        }
    }

    /** A WAR has its context path from the container, not from a property. */
    private static String pathOf(HttpServletRequest request) {
        return request.getRequestURI().substring(request.getContextPath().length());
    }

    /** Before Spring Security, whose 401 and 403 count too. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 2;
    }

    private final class Completion implements AsyncListener {
        private final ServedCounter.Open open;
        private final HttpServletResponse response;
        private volatile boolean failed;

        Completion(ServedCounter.Open open, HttpServletResponse response) {
            this.open = open;
            this.response = response;
        }

        @Override
        public void onComplete(AsyncEvent event) {
            counter.end(open, failed ? 500 : response.getStatus());
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }

        /** The completion follows, with the status that the application has set. */
        @Override
        public void onTimeout(AsyncEvent event) {}

        /** An {@code IOException} is a client that has left a stream. */
        @Override
        public void onError(AsyncEvent event) {
            failed = !(event.getThrowable() instanceof IOException);
        }
    }
}
