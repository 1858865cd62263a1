package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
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
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Treats the body of a key write as the raw value, whatever its media type, and that of a publication as the raw
 * document, unless it is the JSON request. {@code curl -d} labels everything as a form, which the container would parse
 * as parameters, and {@code curl -T} sends no type at all. Runs after the query string is validated, and before any
 * parameter is read.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 25)
public final class RawBodyFilter extends OncePerRequestFilter {
    private static final Pattern KEYS = Pattern.compile("/api/v1/namespaces/[^/]+/keys(/.*)?");
    private static final Pattern ITEM = Pattern.compile("/api/v1/namespaces/[^/]+/configs/[^/]+");

    private record Unread(HttpHeaders getHeaders, InputStream getBody) implements HttpInputMessage {}

    private final ProblemWriter problems;

    RawBodyFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    /** Reads a raw body. Bypasses Spring's converters, which read the header that this filter overrides. */
    public static byte[] read(InputStream body) {
        try {
            return body.readAllBytes();
        } catch (IOException e) {
            throw new HttpMessageNotReadableException("The body did not arrive", e,
                    new Unread(HttpHeaders.EMPTY, body));
        }
    }

    /** A {@code POST} without a media type stays rejected: any site can send one (CSRF), but not a {@code PUT}. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        boolean writes = request.getMethod().equals("PUT")
                || (request.getMethod().equals("POST") && request.getContentType() != null);
        return !writes;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String path = request.getRequestURI();
        String range = request.getHeader(HttpHeaders.CONTENT_RANGE);
        if (range != null && ApiPaths.isForPrograms(path)) {
            // RFC 9110, section 14.5: the part would be stored as the whole.
            problems.write(request, response, ProblemReport.of(ProblemKind.INVALID_ARGUMENT,
                    "An upload cannot be resumed. Send all of it, without Content-Range")
                    .withViolation(HttpHeaders.CONTENT_RANGE, range, "no such header"));
        } else if (KEYS.matcher(path).matches()) {
            chain.doFilter(new OfBytes(request, MediaType.APPLICATION_OCTET_STREAM_VALUE), response);
        } else if (request.getMethod().equals("PUT") && ITEM.matcher(path).matches()) {
            // Labeled as text, a document counts against the memory budget as much as the JSON request.
            OfBytes raw = new OfBytes(request, MediaType.TEXT_PLAIN_VALUE);
            chain.doFilter(isDocument(request.getContentType(), raw) ? raw : request, response);
        } else {
            chain.doFilter(request, response);
        }
    }

    private static boolean isDocument(@Nullable String contentType, OfBytes request) {
        try {
            MediaType type = contentType == null ? MediaType.TEXT_PLAIN : MediaType.parseMediaType(contentType);
            return type.equalsTypeAndSubtype(MediaType.APPLICATION_JSON)
                    ? request.getParameter("format") != null
                    : type.isConcrete() && !type.getType().equals("multipart");
        } catch (InvalidMediaTypeException e) {
            // Spring MVC responds with 415.
            return false;
        }
    }

    /** A request whose parameters are those of the query alone. */
    private static final class OfBytes extends HttpServletRequestWrapper {
        private final Map<String, String[]> parameters = new LinkedHashMap<>();
        private final String type;

        OfBytes(HttpServletRequest request, String type) {
            super(request);
            this.type = type;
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
            return type;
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
