package dev.roster.server.api.config;

import dev.roster.server.config.ConfigException.RulesMismatchException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.Release;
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
 * Versions as entity tags (RFC 9110 section 8.8.3), and conditional changes (section 13). A tag matches its version
 * whatever form the secrets had. It is a number, so it reveals nothing of the document.
 *
 * <p>Features support one condition: the expected number. A single tag is passed on as it is; for {@code *} and for
 * lists, the current number is looked up and matched first.
 */
final class VersionTag {
    private static final Pattern NUMBER = Pattern
            .compile("([1-9][0-9]{0,17})(?:-(?:[0-9]{1,18}-)?(?:masked|cipher|plain))?");
    private static final String IF_MATCH = "If-Match";
    private static final String IF_NONE_MATCH = "If-None-Match";

    /** The expected version for a condition that nothing matches: it is never current. */
    private static final long NEVER = -1;

    /** Attempts of a change whose expected version is looked up first, and may change concurrently. */
    private static final int MAX_ATTEMPTS = 16;

    private VersionTag() {}

    static String of(long version) {
        return "\"" + version + "\"";
    }

    /** Returns the tag of a document with secrets; each rotation and each form of the secrets has its own tag. */
    static String of(Release release, SecretForm form) {
        return "\"" + release.entry().version() + release.rotationSuffix() + "-" + form.name().toLowerCase(Locale.ROOT)
                + "\"";
    }

    /**
     * Publishes under the preconditions of a request.
     *
     * @param ifMatch value of the header, null if there is none
     * @param ifNoneMatch value of the header, null if there is none
     * @param present finds the version that is current, null if there is none
     * @param publish publishes with the resulting expectation
     */
    static <T> T publish(@Nullable String ifMatch, @Nullable String ifNoneMatch, Supplier<@Nullable Long> present,
            Function<Expectation, T> publish) {
        if (ifNoneMatch == null) {
            return change(ifMatch, present, seen -> publish
                    .apply(seen == null
                            ? new Expectation.Unstated()
                            : ifMatch != null && ifMatch.strip().equals("*")
                                    ? new Expectation.Unread(seen)
                                    : new Expectation.Version(seen)));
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
     * Makes a change under the precondition of a request.
     *
     * @param ifMatch value of the header, null if there is none
     * @param present finds the number that is current, null if there is none
     * @param change makes the change, given the number that must be current, null without the header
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

    /** Like {@link #change}, but rejects a request without {@code If-Match}. */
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

    /** An attempt fails only if a concurrent change happened after the current version was read. */
    private static <T> T attempt(Supplier<T> change) {
        for (int left = MAX_ATTEMPTS;; left--) {
            try {
                return change.get();
            } catch (VersionMismatchException | RulesMismatchException | ChangeSetMismatchException
                    | GrayReleaseMismatchException | CheckMismatchException e) {
                if (left <= 1) {
                    throw e;
                }
            }
        }
    }
}
