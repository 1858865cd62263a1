package dev.roster.spring.lane;

import dev.roster.routing.Lanes;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides the lane of an incoming request.
 *
 * @param edge whether marks in the baggage are ignored
 * @param header the header that names the lane, null for none
 */
record IncomingMarks(boolean edge, @Nullable String header) {

    /** Returns the lane, null if the request has no valid mark. */
    @Nullable
    String lane(Function<String, @Nullable String> headers, List<String> baggage) {
        String lane = header == null ? null : headers.apply(header);
        if (lane == null && !edge && !baggage.isEmpty()) {
            lane = Baggage.lane(baggage);
        }
        return lane != null && Lanes.isName(lane) ? lane : null;
    }

    /** Returns the values of a header as the application gets them: without the mark. */
    List<String> visible(String name, List<String> values) {
        if (name.equalsIgnoreCase(header)) {
            return List.of();
        }
        return name.equalsIgnoreCase(Baggage.HEADER) ? Baggage.withoutLane(values) : values;
    }
}
