package dev.roster.console.session;

import dev.roster.console.provider.IdentityProvider.Attempt;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what an attempt to sign in at the provider is known by in the browser that has begun it. So strangers cannot fill the memory of a
 * server, and the answer may arrive at another member. It is worth nothing without the code that the provider gives.
 */
final class AttemptCookie {
    /** Followed by the state, so that each tab has its own. */
    private static final String PREFIX = "ROSTER_SIGN_IN_";
    private static final String PATH = "/console/sign-in";
    /** Long enough for a password and a second factor. */
    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final Pattern FORM = Pattern
            .compile("([\\w-]{20,200})~([\\w-]{20,200})~([\\w.-]{43,128})~([\\w%.*+-]*)");

    /** Longest page that is returned to; browsers keep 4,096 bytes. */
    private static final int MAX_PAGE = 2000;

    /** Beyond either limit, the oldest attempts are dropped. Proxies accept 8 KiB for all cookies of a request. */
    private static final int MAX_ATTEMPTS = 10;
    private static final int MAX_CHARACTERS = 5000;

    private AttemptCookie() {}

    /**
     * What a browser has begun.
     *
     * @param to the page that was wanted
     */
    record Begun(Attempt attempt, String to) {}

    static void write(Begun begun, HttpServletRequest request, HttpServletResponse response) {
        Attempt attempt = begun.attempt();
        String to = URLEncoder.encode(begun.to(), StandardCharsets.UTF_8);
        String name = PREFIX + attempt.state();
        String value = String.join("~", attempt.state(), attempt.nonce(), attempt.verifier(),
                to.length() > MAX_PAGE ? "" : to);
        int count = 1;
        int characters = name.length() + value.length();
        // Browsers send the oldest first (RFC 6265, 5.4).
        for (Cookie other : all(request).reversed()) {
            count++;
            characters += other.getName().length() + other.getValue().length();
            // The deletions are bounded too, since they must fit the headers of the response.
            if ((count > MAX_ATTEMPTS || characters > MAX_CHARACTERS) && count <= 2 * MAX_ATTEMPTS) {
                add(other.getName(), "", Duration.ZERO, request, response);
            }
        }
        add(name, value, LIFETIME, request, response);
    }

    /** Returns the attempt with this state if the browser has begun it, and deletes its cookie. */
    static Optional<Begun> take(@Nullable String state, HttpServletRequest request, HttpServletResponse response) {
        for (Cookie cookie : all(request)) {
            Matcher parts = FORM.matcher(cookie.getValue());
            if (parts.matches() && parts.group(1).equals(state)) {
                add(cookie.getName(), "", Duration.ZERO, request, response);
                return Optional.of(read(parts));
            }
        }
        return Optional.empty();
    }

    private static List<Cookie> all(HttpServletRequest request) {
        Cookie[] cookies = request.getCookies();
        return cookies == null
                ? List.of()
                : Arrays.stream(cookies).filter(cookie -> cookie.getName().startsWith(PREFIX)).toList();
    }

    private static Begun read(Matcher parts) {
        return new Begun(new Attempt(parts.group(1), parts.group(2), parts.group(3)),
                Destination.checked(URLDecoder.decode(parts.group(4), StandardCharsets.UTF_8)));
    }

    private static void add(String name, String value, Duration lifetime, HttpServletRequest request,
            HttpServletResponse response) {
        Cookie cookie = Cookies.of(name, value, request.getContextPath() + PATH, lifetime, request);
        // The way back begins at another site.
        cookie.setAttribute("SameSite", "Lax");
        response.addCookie(cookie);
    }
}
