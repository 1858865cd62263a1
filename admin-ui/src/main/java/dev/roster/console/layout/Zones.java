package dev.roster.console.layout;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.ResponseCookie;
import org.springframework.web.util.WebUtils;

/** The zone in which somebody reads times: UTC, since members and readers may be anywhere, unless they choose another. */
final class Zones {
    static final ZoneId UTC = ZoneId.of("UTC");
    /** UTC, and then the places. */
    static final List<String> OFFERED = Stream.concat(Stream.of(UTC.getId()), ZoneId.getAvailableZoneIds().stream()
            .filter(id -> id.matches("(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.*")).sorted())
            .toList();
    private static final String COOKIE = "ROSTER_ZONE";

    private Zones() {}

    static ZoneId of(HttpServletRequest request) {
        Cookie cookie = WebUtils.getCookie(request, COOKIE);
        return cookie == null ? UTC : named(cookie.getValue());
    }

    static ResponseCookie cookie(String zone, HttpServletRequest request) {
        return ResponseCookie.from(COOKIE, named(zone).getId()).path("/").httpOnly(true).secure(request.isSecure())
                .sameSite("Strict").maxAge(Languages.COOKIE_AGE).build();
    }

    private static ZoneId named(String id) {
        return OFFERED.contains(id) ? ZoneId.of(id) : UTC;
    }
}
