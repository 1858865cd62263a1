package dev.roster.server.api.config;

import dev.roster.server.config.ConfigException.GitMismatchException;
import dev.roster.server.config.ConfigException.RulesMismatchException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetMismatchException;
import dev.roster.server.config.check.CheckMismatchException;
import dev.roster.server.config.gray.GrayException.GrayReleaseMismatchException;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.web.EntityTags;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The version of something as an entity tag (RFC 9110 section 8.8.3), and changes that callers make conditional on it (section 13).
 * Whoever changes an item has seen one version of it, in whatever form its secrets were. A tag is a number and so tells nothing of
 * the document.
 *
 * <p>Features know one condition: the number that was seen. That of a single tag is passed on as it is; for {@code *} and for lists
 * it is looked up which number meets them now.
 */
final class VersionTag {
    private static final Pattern NUMBER = Pattern.compile("([1-9][0-9]{0,17})(?:-(?:masked|cipher|plain))?");
    private static final String IF_MATCH = "If-Match";
    private static final String IF_NONE_MATCH = "If-None-Match";

    /** What was seen by those whose condition nothing meets: it is never current. */
    private static final long NEVER = -1;

    /** Attempts of a change whose condition is met by whatever is there, while others change it, too. */
    private static final int MAX_ATTEMPTS = 16;

    private VersionTag() {}

    static String of(long version) {
        return "\"" + version + "\"";
    }

    /** Returns the tag of a document with secrets: what is not the same to its readers has not the same tag. */
    static String of(long version, SecretForm form) {
        return "\"" + version + "-" + form.name().toLowerCase(Locale.ROOT) + "\"";
    }

    /**
     * Publishes on the conditions of a request.
     *
     * @param ifMatch value of the header, null if there is none
     * @param ifNoneMatch value of the header, null if there is none
     * @param present finds the version that is current, null if there is none
     * @param publish publishes with what is expected then
     */
    static <T> T publish(@Nullable String ifMatch, @Nullable String ifNoneMatch, Supplier<@Nullable Long> present,
            Function<Expectation, T> publish) {
        if (ifNoneMatch == null) {
            return change(ifMatch, present, seen -> publish
                    .apply(seen == null ? new Expectation.Unstated() : new Expectation.Version(seen)));
        }
        if (ifMatch != null) {
            throw ProblemException.invalidArgument(IF_NONE_MATCH, ifNoneMatch, "either If-Match or If-None-Match");
        }
        EntityTags tags = EntityTags.parse(IF_NONE_MATCH, ifNoneMatch);
        if (tags.isAny()) {
            return publish.apply(new Expectation.Absent());
        }
        return attempt(() -> {
            Long there = present.get();
            boolean isNamed = there != null && tags.opaque(true).anyMatch(tag -> names(tag, there));
            return publish.apply(there == null
                    ? new Expectation.Absent()
                    : new Expectation.Version(isNamed ? NEVER : there));
        });
    }

    /**
     * Makes a change on the condition of a request.
     *
     * @param ifMatch value of the header, null if there is none
     * @param present finds the number that is current, null if there is none
     * @param change makes the change, given the number that must be current, null if the caller does not say
     */
    static <T> T change(@Nullable String ifMatch, Supplier<@Nullable Long> present,
            Function<@Nullable Long, T> change) {
        if (ifMatch == null) {
            return change.apply(null);
        }
        EntityTags tags = EntityTags.parse(IF_MATCH, ifMatch);
        Long single = tags.isAny() ? null : single(tags);
        return single != null ? change.apply(single) : attempt(() -> {
            Long there = present.get();
            boolean isMet = there != null
                    && (tags.isAny() || tags.opaque(false).anyMatch(tag -> names(tag, there)));
            return change.apply(isMet ? there : Long.valueOf(NEVER));
        });
    }

    /** Makes a change as {@link #change} does, and refuses those who do not say what they have seen. */
    static <T> T changeSeen(@Nullable String ifMatch, Supplier<@Nullable Long> present, Function<Long, T> change) {
        return change(ifMatch, present, seen -> {
            if (seen == null) {
                throw new ProblemException(ProblemReport
                        .of(ProblemKind.PRECONDITION_REQUIRED,
                                "Name the number that you have seen, with the header If-Match")
                        .withViolation(IF_MATCH, null, "the number that you have seen, in quotes, such as \"3\""));
            }
            return change.apply(seen);
        });
    }

    private static @Nullable Long single(EntityTags tags) {
        Matcher number = NUMBER.matcher(tags.count() == 1 ? tags.opaque(false).findFirst().orElse("") : "");
        return number.matches() ? Long.valueOf(number.group(1)) : null;
    }

    private static boolean names(String tag, long version) {
        Matcher number = NUMBER.matcher(tag);
        return number.matches() && Long.parseLong(number.group(1)) == version;
    }

    /** Each attempt fails only because somebody else has made a change since it was looked what is there. */
    private static <T> T attempt(Supplier<T> change) {
        for (int left = MAX_ATTEMPTS;; left--) {
            try {
                return change.get();
            } catch (VersionMismatchException | RulesMismatchException | ChangeSetMismatchException
                    | GrayReleaseMismatchException | CheckMismatchException | GitMismatchException e) {
                if (left <= 1) {
                    throw e;
                }
            }
        }
    }
}
