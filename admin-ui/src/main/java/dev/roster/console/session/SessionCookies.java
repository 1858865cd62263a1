package dev.roster.console.session;

import dev.roster.console.gateway.GatewayException;
import dev.roster.console.provider.ProviderException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.DeferredSecurityContext;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.SecurityContextRepository;

/** Connects the session cookie with Spring Security, in place of the servlet container's sessions. */
public final class SessionCookies implements SecurityContextRepository {
    private static final String COOKIE = "ROSTER_CONSOLE";
    private static final String LOADED = SessionCookies.class.getName() + ".loaded";

    /** Request attribute: the failure of the server or the provider that left open whether the session goes on. */
    static final String UNDECIDED = "dev.roster.console.session.undecided";

    private final Sessions sessions;
    private final Predicate<ConsoleSession> keepValid;

    /** @param keepValid refreshes a session's token if it is due, and returns whether the session goes on */
    SessionCookies(Sessions sessions, Predicate<ConsoleSession> keepValid) {
        this.sessions = sessions;
        this.keepValid = keepValid;
    }

    /** Signs a user in with a new cookie, and ends the session that the browser had. */
    void open(SessionData data, HttpServletRequest request, HttpServletResponse response) {
        ConsoleSession session = sessions.open(data);
        secret(request).ifPresent(sessions::end);
        request.setAttribute(ConsoleSession.ATTRIBUTE, session);
        SecurityContextHolder.setContext(context(request));
        response.addCookie(cookie(session.secret().text(), null, request));
    }

    /** Ends the session of a request on all members. */
    public void end(HttpServletRequest request, HttpServletResponse response) {
        secret(request).ifPresent(sessions::end);
        request.removeAttribute(ConsoleSession.ATTRIBUTE);
        SecurityContextHolder.clearContext();
        response.addCookie(cookie("", Duration.ZERO, request));
    }

    /** Spring Security calls it after a sign-in by the form, and with an empty context after a sign-out. */
    @Override
    public void saveContext(SecurityContext context, HttpServletRequest request, HttpServletResponse response) {
        Authentication authentication = context.getAuthentication();
        if (authentication != null && authentication.getPrincipal() instanceof ConsoleUser user) {
            open(new SessionData(user, null), request, response);
        } else {
            end(request, response);
        }
    }

    @Override
    public DeferredSecurityContext loadDeferredContext(HttpServletRequest request) {
        if (request.getAttribute(LOADED) == null
                && !request.getRequestURI().startsWith(request.getContextPath() + "/console/assets/")) {
            request.setAttribute(LOADED, true);
            try {
                secret(request).flatMap(sessions::find).filter(keepValid)
                        .ifPresent(session -> request.setAttribute(ConsoleSession.ATTRIBUTE, session));
            } catch (GatewayException | ProviderException.Away e) {
                request.setAttribute(UNDECIDED, e);
            }
        }
        return new Loaded(context(request));
    }

    @Override
    @SuppressWarnings("deprecation")
    public SecurityContext loadContext(org.springframework.security.web.context.HttpRequestResponseHolder holder) {
        return loadDeferredContext(holder.getRequest()).get();
    }

    @Override
    public boolean containsContext(HttpServletRequest request) {
        return ConsoleSession.of(request).isPresent();
    }

    private record Loaded(SecurityContext get) implements DeferredSecurityContext {
        @Override
        public boolean isGenerated() {
            return get.getAuthentication() == null;
        }
    }

    private static SecurityContext context(HttpServletRequest request) {
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        ConsoleSession.of(request).map(ConsoleSession::user)
                .ifPresent(user -> context.setAuthentication(UsernamePasswordAuthenticationToken.authenticated(user,
                        null, AuthorityUtils.createAuthorityList("ROLE_" + user.role()))));
        return context;
    }

    private Optional<SessionSecret> secret(HttpServletRequest request) {
        return sessions.parse(Cookies.value(request, COOKIE));
    }

    private static Cookie cookie(String value, @Nullable Duration lifetime, HttpServletRequest request) {
        return Cookies.of(COOKIE, value, request.getContextPath().isEmpty() ? "/" : request.getContextPath(), lifetime,
                request);
    }
}
