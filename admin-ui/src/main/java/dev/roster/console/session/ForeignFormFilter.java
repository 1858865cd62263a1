package dev.roster.console.session;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses forms that the browser itself calls those of another page (Fetch Metadata, {@code Sec-Fetch-Site}). The tokens in the forms
 * keep other sites out already; but a page of another port of the same host shares the cookies of this one, and with them the
 * token.
 */
final class ForeignFormFilter extends OncePerRequestFilter {
    private static final Set<String> FOREIGN = Set.of("cross-site", "same-site");

    private final AccessDeniedHandler refusal;

    ForeignFormFilter(AccessDeniedHandler refusal) {
        this.refusal = refusal;
    }

    /** Whether the browser says that a page of the console has sent the form. Without TLS it says so by {@code Origin} only. */
    static boolean isOwn(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        return site == null
                ? (request.getScheme() + "://" + request.getHeader("Host")).equals(request.getHeader("Origin"))
                : site.equals("same-origin");
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        return "GET".equals(request.getMethod()) || site == null || !FOREIGN.contains(site);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        refusal.handle(request, response, new AccessDeniedException("a page from elsewhere has sent the form"));
    }
}
