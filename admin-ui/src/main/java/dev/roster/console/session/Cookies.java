package dev.roster.console.session;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.WebUtils;

/** The console's cookies, which neither scripts nor other sites get. */
public final class Cookies {
    private Cookies() {}

    /**
     * Creates one. {@code server.servlet.session.cookie.secure} makes it secure behind a proxy that does not forward the scheme.
     *
     * @param lifetime zero deletes it; null keeps it until the browser is closed
     */
    public static Cookie of(String name, String value, String path, @Nullable Duration lifetime,
            HttpServletRequest request) {
        Cookie cookie = new Cookie(name, value);
        cookie.setPath(path);
        cookie.setHttpOnly(true);
        cookie.setSecure(request.isSecure() || request.getServletContext().getSessionCookieConfig().isSecure());
        cookie.setAttribute("SameSite", "Strict");
        cookie.setMaxAge(lifetime == null ? -1 : (int) lifetime.toSeconds());
        return cookie;
    }

    /** Creates one that only pages of the console receive. */
    public static Cookie ofConsole(String name, String value, Duration lifetime, HttpServletRequest request) {
        return of(name, value, request.getContextPath() + "/console", lifetime, request);
    }

    /** Returns the value of one; empty if the request has none of that name. */
    public static String value(HttpServletRequest request, String name) {
        Cookie cookie = WebUtils.getCookie(request, name);
        return cookie == null ? "" : cookie.getValue();
    }
}
