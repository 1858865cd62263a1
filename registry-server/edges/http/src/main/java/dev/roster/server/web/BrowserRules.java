package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Caller;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import dev.roster.server.web.Shortcut.QuickRequest;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Rejects cross-site requests that would succeed with what a browser adds by itself: a saved password, a client
 * certificate, or nothing when security is off. Tokens are exempt. Browsers report the source in
 * {@code Sec-Fetch-Site}, older ones in {@code Origin} (RFC 6454); other clients send neither.
 *
 * <p>Also rejects a body without a media type, which any page may send to any site.
 */
final class BrowserRules extends OncePerRequestFilter {
    private static final String SITE = "Sec-Fetch-Site";
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private final ProblemWriter problems;
    private final Predicate<HttpServletRequest> open;

    /** Must run after authentication; {@code open} matches the requests that need no credentials. */
    BrowserRules(ProblemWriter problems, Predicate<HttpServletRequest> open) {
        this.problems = problems;
        this.open = open;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (dependsOnOrigin(request) && isForeign(request)) {
            problems.write(request, response, ProblemReport.of(ProblemKind.CROSS_SITE_REQUEST,
                    "The browser reports a cross-site request: "
                            + origin(request) + ". Open the address itself, or use a token"));
        } else if (hasBody(request) && request.getContentType() == null) {
            String accepted = "application/json, or application/octet-stream for a file";
            problems.write(request, response, ProblemReport
                    .of(ProblemKind.UNSUPPORTED_MEDIA_TYPE, "The body has no Content-Type: send " + accepted)
                    .withViolation(HttpHeaders.CONTENT_TYPE, null, accepted));
        } else {
            chain.doFilter(request, response);
        }
    }

    private boolean dependsOnOrigin(HttpServletRequest request) {
        return CallerAuthentication.current().map(Caller::means).map(means -> switch (means) {
            case TOKEN -> false;
            case PASSWORD, CERTIFICATE -> !READING.contains(request.getMethod());
            case NONE -> !open.test(request);
        }).orElse(false);
    }

    private static String origin(HttpServletRequest request) {
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return origin == null ? SITE + " is " + request.getHeader(SITE) : HttpHeaders.ORIGIN + " is " + origin;
    }

    private static boolean isForeign(HttpServletRequest request) {
        String site = request.getHeader(SITE);
        if (site != null) {
            return !OWN_SITES.contains(site);
        }
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return origin != null && !isOrigin(origin, request.getServerName(), request.getServerPort());
    }

    /** Returns whether an origin is that of a server; its scheme does not count, since a proxy may have added TLS. */
    static boolean isOrigin(String origin, String name, int port) {
        try {
            URI uri = URI.create(origin);
            int given = uri.getPort() >= 0 ? uri.getPort() : "https".equals(uri.getScheme()) ? HTTPS : HTTP;
            return name.equalsIgnoreCase(uri.getHost()) && given == port;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean hasBody(HttpServletRequest request) {
        return request.getContentLengthLong() > 0 || request.getHeader(HttpHeaders.TRANSFER_ENCODING) != null;
    }

    /** Returns whether a request has neither header, and so cannot be a cross-site request. */
    static boolean isNoBrowsers(QuickRequest request) {
        @Nullable
        String site = request.header(SITE);
        return site == null && request.header(HttpHeaders.ORIGIN) == null;
    }
}
