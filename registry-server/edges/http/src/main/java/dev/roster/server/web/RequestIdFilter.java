package dev.roster.server.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Gives every request an id: the caller's header {@code Request-Id} when it is 1 to 64 of {@code [A-Za-z0-9._-]},
 * otherwise 16 random hex digits. The id is in the response, in problem documents, in the audit log and, as
 * {@code requestId}, in every log line written for the request.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 10)
final class RequestIdFilter extends OncePerRequestFilter {
    static final String HEADER = "Request-Id";

    private static final String ATTRIBUTE = RequestIdFilter.class.getName();
    static final String MDC_KEY = "requestId";
    private static final Pattern ACCEPTED = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** Ids may be predictable, since callers can choose them. A secure generator takes a lock for each. */
    private final Random random;

    RequestIdFilter(RandomGenerator seeds) {
        this.random = new Random(seeds.nextLong());
    }

    /** Returns the id of a request, null if it has not passed this filter. */
    static @Nullable String of(HttpServletRequest request) {
        return (String) request.getAttribute(ATTRIBUTE);
    }

    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String id = of(request);
        if (id == null) {
            id = choose(request.getHeader(HEADER));
            request.setAttribute(ATTRIBUTE, id);
            response.setHeader(HEADER, id);
        }
        MDC.put(MDC_KEY, id);
        try {
            chain.doFilter(request, response);
        } finally {
            MDC.remove(MDC_KEY);
        }
    }

    /** Returns the id of a request with this header, or without one. */
    String choose(@Nullable String given) {
        return given != null && ACCEPTED.matcher(given).matches() ? given : random();
    }

    private String random() {
        return HexFormat.of().toHexDigits(random.nextLong());
    }
}
