package dev.roster.console.access;

import dev.roster.api.security.AccessReport;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why somebody may do something, so that it can be told in any language.
 *
 * @param holder who may
 * @param source what it follows from
 * @param grant the role, and on what; null if the server said something that is not known here
 * @param text the server's own words
 */
record Reason(String holder, Source source, @Nullable Grant grant, String text) {
    private static final Pattern TEXT = Pattern.compile("(reader|application|editor|admin)"
            + "(?: (?:(everywhere)|(as every application) .*|(services|items|keys|kv)(?:/(\\S+))?))?");

    /** What a right can follow from. */
    enum Source {
        EVERYWHERE, APPLICATION, GRANT
    }

    static Reason of(AccessReport.Holder holder) {
        Matcher parts = TEXT.matcher(holder.by());
        if (!parts.matches()) {
            return new Reason(holder.holder(), Source.GRANT, null, holder.by());
        }
        Source source = parts.group(2) != null
                ? Source.EVERYWHERE
                : parts.group(3) != null ? Source.APPLICATION : Source.GRANT;
        String kind = parts.group(4);
        return new Reason(holder.holder(), source, new Grant(Role.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                kind == null ? null : Kind.valueOf(kind.toUpperCase(Locale.ROOT)), parts.group(5)), holder.by());
    }
}
