package dev.roster.console.layout;

import dev.roster.console.session.Cookies;
import dev.roster.console.session.Destination;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.LocaleResolver;

/** Language, theme and time zone; all are cookies, so that they hold before signing in and need no server. */
@Controller
class PreferencesController {
    private final LocaleResolver languages;

    PreferencesController(LocaleResolver languages) {
        this.languages = languages;
    }

    @PostMapping("/console/preferences")
    String change(@RequestParam(required = false) @Nullable String language,
            @RequestParam(required = false) @Nullable String theme,
            @RequestParam(required = false) @Nullable String zone,
            @RequestParam(required = false) @Nullable String to,
            HttpServletRequest request, HttpServletResponse response) {
        if (language != null) {
            Languages.find(language).ifPresent(found -> languages.setLocale(request, response, found));
        }
        if (theme != null) {
            Theme chosen = Theme.named(theme);
            response.addCookie(Cookies.of(Theme.COOKIE, chosen.key(), "/",
                    chosen == Theme.AUTO ? Duration.ZERO : Languages.COOKIE_AGE, request));
        }
        if (zone != null) {
            response.addCookie(Cookies.of(Zones.COOKIE, Zones.named(zone).getId(), "/", Languages.COOKIE_AGE, request));
        }
        return "redirect:" + Destination.checkedForStrangers(to);
    }
}
