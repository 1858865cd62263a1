package dev.roster.console.layout;

import dev.roster.console.session.Cookies;
import jakarta.servlet.http.HttpServletRequest;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/** The zone in which somebody reads times: UTC, since members and readers may be anywhere, unless they choose another. */
final class Zones {
    static final ZoneId UTC = ZoneId.of("UTC");
    /** UTC, and then the places. */
    static final List<String> OFFERED = Stream.concat(Stream.of(UTC.getId()), ZoneId.getAvailableZoneIds().stream()
            .filter(id -> id.matches("(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.*")).sorted())
            .toList();
    static final String COOKIE = "ROSTER_ZONE";

    private Zones() {}

    static ZoneId of(HttpServletRequest request) {
        return named(Cookies.value(request, COOKIE));
    }

    static ZoneId named(String id) {
        return OFFERED.contains(id) ? ZoneId.of(id) : UTC;
    }
}
