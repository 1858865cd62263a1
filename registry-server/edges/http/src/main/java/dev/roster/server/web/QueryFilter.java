package dev.roster.server.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** Rejects an API query that is not percent-encoded UTF-8, before any access to a parameter fails on it. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20)
final class QueryFilter extends OncePerRequestFilter {
    private static final Pattern CUT_OFF = Pattern.compile("%(?![0-9a-fA-F]{2})");

    /** What stands for bytes that are no UTF-8. */
    private static final char REPLACEMENT = '\uFFFD';

    private final ProblemWriter problems;

    QueryFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !ApiPaths.isForPrograms(request.getRequestURI()) || isReadable(request.getQueryString());
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        problems.write(request, response, WebProblems.unreadableParameters());
    }

    static boolean isReadable(@Nullable String query) {
        return query == null || (query.indexOf(REPLACEMENT) < 0 && (query.indexOf('%') < 0
                || (!CUT_OFF.matcher(query).find()
                        && URLDecoder.decode(query, StandardCharsets.UTF_8).indexOf(REPLACEMENT) < 0)));
    }
}
