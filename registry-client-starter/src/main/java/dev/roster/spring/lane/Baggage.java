package dev.roster.spring.lane;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Reads and writes the lane in the values of a W3C baggage header, and leaves the other members as they are. */
final class Baggage {
    static final String HEADER = "baggage";

    private static final Pattern COMMA = Pattern.compile(",");
    private static final Pattern MARK = Pattern.compile(Lane.KEY + "\\s*=\\s*([^;\\s]*)");

    private Baggage() {}

    static @Nullable String lane(Collection<String> values) {
        return members(values).map(MARK::matcher).filter(Matcher::lookingAt).map(mark -> mark.group(1)).findFirst()
                .orElse(null);
    }

    static boolean mentionsLane(Collection<String> values) {
        return values.stream().anyMatch(value -> value.contains(Lane.KEY));
    }

    /** Also drops members that only contain the key, which a lenient parser downstream might take for a mark. */
    static List<String> withoutLane(Collection<String> values) {
        String others = members(values).filter(member -> !member.contains(Lane.KEY)).collect(Collectors.joining(","));
        return others.isEmpty() ? List.of() : List.of(others);
    }

    /** Returns one value, since some tracers read only the first. */
    static String withLane(Collection<String> values, String lane) {
        return Stream.concat(Stream.of(Lane.KEY + "=" + lane), withoutLane(values).stream())
                .collect(Collectors.joining(","));
    }

    static void mark(HttpHeaders headers, String lane) {
        headers.set(HEADER, withLane(headers.getOrEmpty(HEADER), lane));
    }

    private static Stream<String> members(Collection<String> values) {
        return values.stream().flatMap(COMMA::splitAsStream).map(String::strip).filter(member -> !member.isEmpty());
    }
}
