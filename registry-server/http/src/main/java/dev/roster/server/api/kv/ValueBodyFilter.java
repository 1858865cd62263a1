package dev.roster.server.api.kv;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Treats the body of a key write as the raw value, whatever its media type. {@code curl -d} labels everything as a
 * form, which the container would parse as parameters, and {@code curl -T} sends no type at all. Runs after the query
 * string is validated, and before any parameter is read.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 25)
final class ValueBodyFilter extends OncePerRequestFilter {
    private static final Pattern KEYS = Pattern.compile("/api/v1/namespaces/[^/]+/keys(/.*)?");

    /** A {@code POST} without a media type stays rejected: any site can send one (CSRF), but not a {@code PUT}. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        boolean writes = request.getMethod().equals("PUT")
                || (request.getMethod().equals("POST") && request.getContentType() != null);
        return !writes || !KEYS.matcher(request.getRequestURI()).matches();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(new OfBytes(request), response);
    }

    /** A request whose parameters are those of the query alone. */
    private static final class OfBytes extends HttpServletRequestWrapper {
        private final Map<String, String[]> parameters = new LinkedHashMap<>();

        OfBytes(HttpServletRequest request) {
            super(request);
            Map<String, List<String>> given = new LinkedHashMap<>();
            for (String pair : Objects.requireNonNullElse(request.getQueryString(), "").split("&", -1)) {
                String[] parts = pair.split("=", 2);
                if (!pair.isEmpty()) {
                    given.computeIfAbsent(decode(parts[0]), _ -> new ArrayList<>())
                            .add(parts.length == 1 ? "" : decode(parts[1]));
                }
            }
            given.forEach((name, values) -> parameters.put(name, values.toArray(String[]::new)));
        }

        private static String decode(String text) {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        }

        @Override
        public String getContentType() {
            return MediaType.APPLICATION_OCTET_STREAM_VALUE;
        }

        @Override
        public Map<String, String[]> getParameterMap() {
            return Collections.unmodifiableMap(parameters);
        }

        @Override
        public Enumeration<String> getParameterNames() {
            return Collections.enumeration(parameters.keySet());
        }

        @Override
        public String @Nullable [] getParameterValues(String name) {
            return parameters.get(name);
        }

        @Override
        public @Nullable String getParameter(String name) {
            String[] values = parameters.get(name);
            return values == null ? null : values[0];
        }
    }
}
