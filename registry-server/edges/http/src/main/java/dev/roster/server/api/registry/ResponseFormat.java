package dev.roster.server.api.registry;

import dev.roster.server.web.EntityTags;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates the request headers that select the form of a prepared response (RFC 9110, sections 12.5.3 and 13.1.2). */
final class ResponseFormat {
    private static final Pattern GZIP = Pattern.compile("gzip(\\s*;\\s*q=(1(\\.0*)?|0?\\.[0-9]*[1-9][0-9]*))?",
            Pattern.CASE_INSENSITIVE);

    private ResponseFormat() {}

    /** Returns whether the caller already has the response. */
    static boolean isKnown(PreparedResponse answer, @Nullable String ifNoneMatch) {
        return EntityTags.isNamed(ifNoneMatch, answer.tag());
    }

    /** Returns whether to send the response compressed. */
    static boolean isCompressed(PreparedResponse answer, @Nullable String acceptEncoding) {
        return answer.isCompressible() && isAny(acceptEncoding, one -> GZIP.matcher(one).matches());
    }

    private static boolean isAny(@Nullable String list, Predicate<String> wanted) {
        return list != null && Arrays.stream(list.split(",")).map(String::strip).anyMatch(wanted);
    }
}
