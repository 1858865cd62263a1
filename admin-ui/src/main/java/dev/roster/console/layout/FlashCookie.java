package dev.roster.console.layout;

import dev.roster.console.session.ConsoleSession;
import dev.roster.console.session.Cookies;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.FlashMapManager;

/**
 * Carries the attributes of {@link Flash} across a redirect in a cookie, so that any member can show them. The cookie is
 * encrypted for the session and for the path of the redirect: other pages, such as one that refreshes itself in another
 * tab, cannot read it and leave it in place.
 */
@Component(DispatcherServlet.FLASH_MAP_MANAGER_BEAN_NAME)
final class FlashCookie implements FlashMapManager {
    private static final String NAME = "ROSTER_FLASH";
    /** Short, because it may hold a new token; long enough for a balancer to try another member. */
    private static final Duration LIFETIME = Duration.ofMinutes(2);

    private final InstantSource clock;

    FlashCookie(ObjectProvider<InstantSource> clock) {
        this.clock = clock.getIfUnique(InstantSource::system);
    }

    @Override
    public @Nullable FlashMap retrieveAndUpdate(HttpServletRequest request, HttpServletResponse response) {
        String cookie = Cookies.value(request, NAME);
        Optional<byte[]> plain = ConsoleSession.of(request).filter(_ -> !cookie.isEmpty())
                .flatMap(session -> session.decrypt(purpose(request.getRequestURI()), cookie));
        if (plain.isEmpty()) {
            return null;
        }
        set("", Duration.ZERO, request, response);
        return FlashCodec.decode(plain.get(), clock.instant()).orElse(null);
    }

    @Override
    public void saveOutputFlashMap(FlashMap attributes, HttpServletRequest request, HttpServletResponse response) {
        String target = attributes.getTargetRequestPath();
        if (attributes.isEmpty() || target == null) {
            return;
        }
        byte[] plain = FlashCodec.encode(attributes, clock.instant().plus(LIFETIME));
        ConsoleSession.of(request)
                .ifPresent(session -> set(session.encrypt(purpose(target), plain), LIFETIME, request, response));
    }

    private static String purpose(String path) {
        return "flash " + path;
    }

    private static void set(String value, Duration lifetime, HttpServletRequest request, HttpServletResponse response) {
        response.addCookie(Cookies.ofConsole(NAME, value, lifetime, request));
    }
}
