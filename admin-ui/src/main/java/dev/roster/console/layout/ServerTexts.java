package dev.roster.console.layout;

import dev.roster.api.Problem;
import dev.roster.api.config.ConfigFinding;
import dev.roster.client.flags.FlagSet;
import dev.roster.routing.RoutingRules;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Turns messages of the server into sentences. What has a code or a kind is translated. The rest is English that was
 * written for callers of the API, and gets the terms of the console.
 */
@Component("consoleServerTexts")
public final class ServerTexts {
    private static final int MAX_APPLICATIONS = 5;
    private static final String ISO = "\\b(?:P\\d{1,9}D|PT(?=\\d)(?:\\d{1,9}H)?(?:\\d{1,9}M)?(?:\\d{1,9}S)?)\\b";
    private static final Pattern DURATION = Pattern.compile(ISO);
    private static final Pattern RANGE = Pattern.compile("(\\d[\\d,]*|" + ISO + ") to (\\d[\\d,]*|" + ISO + ")");
    private static final Pattern LENGTH = Pattern.compile("at most (\\d{1,9}) characters");
    private static final Pattern MISSING_ROLE = Pattern
            .compile("role (?<role>reader|application|editor|admin) is needed"
                    + "(?:(?: on (?<kind>services|items|keys|kv)(?:/(?<name>.+))?)? in namespace (?<namespace>[\\w-]+)| everywhere)?,");
    /** Any other first word may be a name, whose case matters. */
    private static final Pattern FIRST_WORD = Pattern
            .compile(
                    "^(?:a|all|an|duplicate|environment|expected|flag|found|it|item|no|only|role|the|there|this|version) ");

    private final MessageSource messages;
    private final Moments moments;

    public ServerTexts(MessageSource messages) {
        this.messages = messages;
        this.moments = new Moments(messages, InstantSource.system());
    }

    /** A text in the language of the page, and the English facts that it lacks. Either may be empty. */
    public record Remark(String text, String english) {
        @Override
        public String toString() {
            return (text + " " + english).strip();
        }
    }

    /** Returns what pages call an item. Those of flags and routing have internal names. */
    public String item(String name) {
        if (!name.startsWith(FlagSet.ITEM_PREFIX)) {
            return RoutingRules.serviceOf(name).map(service -> message("activity.item.routing", service)).orElse(name);
        }
        String set = name.substring(FlagSet.ITEM_PREFIX.length());
        return set.equals("application") ? message("flags.shared") : message("activity.item.flags", set);
    }

    /** Returns the message about what a form did. Its arguments may name items. */
    public String flash(Flash flash) {
        return message(flash.key(),
                flash.arguments().stream().map(one -> one instanceof String name ? item(name) : one).toArray());
    }

    /** Describes what a check has found. */
    public Remark finding(ConfigFinding finding) {
        String key = "mark." + finding.kind();
        Remark remark = finding.formerClient() != null
                ? new Remark(message("mark.leftover", finding.path(), finding.formerClient()),
                        "Replacement: " + ended(finding.expected()))
                : switch (finding.kind()) {
                    case SCHEMA -> new Remark(message(key), advice(finding.problem(), finding.expected()));
                    case WRONG_TYPE -> new Remark(message(key, finding.path()), "Use " + ended(finding.expected()));
                    case UNKNOWN, DEPRECATED, REMOVED -> new Remark(finding.replacement() == null
                            ? message(key, finding.path())
                            : message(key + ".replacement", finding.path(), finding.replacement()), "");
                };
        List<String> all = Objects.requireNonNullElse(finding.applications(), List.of());
        int named = Math.min(all.size(), MAX_APPLICATIONS);
        return named == 0
                ? remark
                : new Remark(message(finding.kind() == ConfigFinding.Kind.UNKNOWN ? "mark.unused-by" : "mark.affects",
                        remark.text(), String.join(", ", all.subList(0, named)), all.size() - named), remark.english());
    }

    /** Describes a field by what it accepts. Ranges and lengths are common enough to be translated. */
    public Remark invalid(String expected) {
        Matcher range = RANGE.matcher(expected);
        if (range.matches()) {
            return new Remark(message("flaw.range", inWords(range.group(1)), inWords(range.group(2))), "");
        }
        Matcher length = LENGTH.matcher(expected);
        return length.matches()
                ? new Remark(message("flaw.length", Integer.valueOf(length.group(1))), "")
                : new Remark(message("flaw.invalid"), plain("Use " + expected));
    }

    /** Describes what is wrong with a field. */
    public Remark flaw(Flaw flaw) {
        String key = flaw.key();
        if (key == null) {
            return invalid(flaw.text());
        }
        if (key.equals(Flaw.REFUSAL + "forbidden")) {
            return denial(flaw.text());
        }
        return key.startsWith(Flaw.REFUSAL)
                ? new Remark(refusal(key), plain(flaw.text()))
                : new Remark(message(key, flaw.text()), "");
    }

    /** Describes a problem by its code. The detail is left out if it only repeats a violation. */
    public Remark problem(Problem problem) {
        boolean repeats = problem.violations().stream()
                .anyMatch(one -> problem.detail().equals(one.field() + ": expected " + one.expected()));
        // The words of a document are the user's own.
        String detail = problem.code().equals("invalid-document")
                ? sentences(problem.detail())
                : plain(problem.detail());
        if (problem.code().equals("forbidden")) {
            return denial(problem.detail());
        }
        return new Remark(isFullQuota(problem) ? message("problem.quota.text") : refusal(Flaw.REFUSAL + problem.code()),
                repeats ? "" : detail);
    }

    /** Names the role or right that is missing. Rarer denials keep the words of the server. */
    private Remark denial(String detail) {
        Matcher role = MISSING_ROLE.matcher(detail);
        if (!role.lookingAt()) {
            return new Remark(message(detail.startsWith("the right to read the secrets")
                    ? "denial.secrets"
                    : "refusal.forbidden"), plain(detail));
        }
        String needed = message("role." + role.group("role").toUpperCase(Locale.ROOT));
        String namespace = role.group("namespace");
        if (namespace == null) {
            return new Remark(message("denial.role", needed), "");
        }
        if (role.group("kind") == null) {
            return new Remark(message("denial.environment", needed, namespace), "");
        }
        String kind = role.group("kind").toUpperCase(Locale.ROOT);
        String name = Objects.requireNonNullElse(role.group("name"), "");
        String scope = name.isEmpty() ? message("grant.all." + kind) : message("grant.one." + kind) + " " + name;
        boolean shared = kind.equals("ITEMS") && name.matches("application(-.*)?");
        return new Remark(message("denial.grant", needed, namespace, scope) + (shared
                ? " " + message("denial.shared", name, name.substring("application".length()))
                : ""), "");
    }

    /** Returns whether a conflict is a full quota, which reloading the page does not fix. */
    public static boolean isFullQuota(Problem problem) {
        return problem.violations().stream().anyMatch(one -> one.field().equals("quota")) && problem.status() == 409;
    }

    /** A later server may have other codes. */
    private String refusal(String key) {
        return Objects.requireNonNull(
                messages.getMessage(key, null, message("problem.invalid.text"), LocaleContextHolder.getLocale()));
    }

    /** Joins what is wrong in a document and what would be right. */
    public String advice(String problem, String expected) {
        return sentences(problem + "; expected " + expected);
    }

    /** Makes sentences of a message that may quote a document or another product. */
    public String sentences(String english) {
        return ended(FIRST_WORD
                .matcher(english.replace("; expected ", ". Use ").replace(": expected ", ": use ")
                        .replace(", expected ", ". Roster needs "))
                .replaceFirst(
                        word -> word.group().substring(0, 1).toUpperCase(Locale.ROOT) + word.group().substring(1)));
    }

    /** Makes sentences of a message about Roster's own objects. */
    public String plain(@Nullable String english) {
        return english == null ? "" : sentences(terms(english));
    }

    /** Names durations, environments, holders and the items of flags and routing as pages do. */
    public String terms(String english) {
        return inWords(english.replaceAll(",? as an ISO 8601 duration| \\(" + ISO + "\\)", "")
                .replaceAll("\\bPT?[\\d.]+[DHMS] \\((\\d+ \\w+)\\)", "$1"))
                .replaceAll("\\b(?:(?:the )?item |items/)?(?:[\\w-]+/)?roster\\.(flags|routing)\\.(?=\\w)",
                        "the $1 of ")
                .replace("the flags of ", "the flag set of ")
                .replaceAll("\\b(item|service)s/(?=\\w)", "the $1 ")
                .replaceAll("\\b(?:the )?application:([a-z0-9-]+):([\\w.-]*\\w)", "the application $2 of $1")
                .replaceAll("\\b(?:the )?(user|group):(?=[a-z0-9])", "the $1 ")
                .replaceAll("\\b([Aa]) namespace\\b", "$1n namespace")
                .replaceAll("(?<![\\w./'-]|Vault |Kubernetes )[Nn]amespace(?=s?(?:[ ,:;]|\\.?$|\\. ))", "environment");
    }

    private String inWords(String text) {
        return DURATION.matcher(text).replaceAll(found -> moments.inWords(Duration.parse(found.group())));
    }

    private static String ended(String text) {
        return text.isEmpty() || text.endsWith(".") || text.endsWith("?") ? text : text + ".";
    }

    /** Returns a text of the console in the language of the request. */
    public String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
