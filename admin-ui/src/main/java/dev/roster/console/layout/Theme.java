package dev.roster.console.layout;

import dev.roster.console.session.Cookies;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.Locale;

/** Light, dark, or as the system says. */
enum Theme {
    AUTO, LIGHT, DARK;

    static final String COOKIE = "ROSTER_THEME";

    /** The theme that the browser asks for. */
    static Theme of(HttpServletRequest request) {
        return named(Cookies.value(request, COOKIE));
    }

    /** The theme of this name, {@code AUTO} if there is none. */
    static Theme named(String name) {
        return Arrays.stream(values()).filter(theme -> theme.key().equals(name)).findFirst().orElse(AUTO);
    }

    /** The name in pages, cookies and messages. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
