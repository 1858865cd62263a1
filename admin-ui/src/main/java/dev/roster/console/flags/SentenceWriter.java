package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.StringUtils;

/** Puts flags and conditions into words, in the language of the request. Not thread-safe. */
final class SentenceWriter {
    private static final int MAX_PARTS = 10;
    private static final int MAX_CHARACTERS = 80;
    private static final Pattern BARE = Pattern.compile("(?!true$|false$)[\\p{L}@_][\\p{L}\\d@_.:/-]*");
    private static final Map<String, String> TESTS = Map.of("==", "is", "===", "is", "!=", "is-not", "!==", "is-not",
            "starts_with", "starts", "ends_with", "ends");
    private static final Map<String, String> OPPOSITES = Map.of("is", "is-not", "is-not", "is", "starts", "starts-not",
            "ends", "ends-not");
    private static final Map<String, String> SIGNS = Map.of(">=", "≥", "<=", "≤", ">", ">", "<", "<");

    private final MessageSource messages;
    private boolean complete = true;

    SentenceWriter(MessageSource messages) {
        this.messages = messages;
    }

    /** Returns whether nothing was left out of the sentences so far. */
    boolean isComplete() {
        return complete;
    }

    String flag(Flag flag) {
        if ("PARSE_ERROR".equals(flag.targeted() ? null : flag.evaluate(_ -> null, () -> Instant.EPOCH).errorCode())) {
            return vague("invalid");
        }
        String text = flag.enabled() ? targeting(flag) : words("disabled", targeting(flag));
        return StringUtils.capitalize(text);
    }

    private String targeting(Flag flag) {
        List<?> branches = Operation.branches(flag);
        Object rest = branches.size() % 2 == 1 && branches.getLast() != null
                ? branches.getLast()
                : flag.defaultVariant();
        int groups = branches.size() / 2;
        if (groups == 0) {
            return rest instanceof Map ? result(flag, rest) : words("everyone", result(flag, rest));
        }
        OnOff names = OnOff.of(flag).orElse(null);
        String share = shareOn(flag, rest);
        if (names != null && (share != null || names.off().equals(rest))
                && IntStream.range(0, groups).allMatch(i -> names.on().equals(branches.get(2 * i + 1)))) {
            String who = join("and-for", IntStream.range(0, groups)
                    .mapToObj(i -> condition(branches.get(2 * i), groups > 1 || share != null)).toList());
            return share == null ? words("only", who) : words("and-others", who, share);
        }
        return words("otherwise", join("otherwise", IntStream.range(0, groups)
                .mapToObj(i -> words(branches.get(2 * i + 1) instanceof Map ? "among" : "for",
                        result(flag, branches.get(2 * i + 1)), condition(branches.get(2 * i), false)))
                .toList()), result(flag, rest));
    }

    private String result(Flag flag, @Nullable Object result) {
        if (!(result instanceof Map)) {
            return variant(flag, result == null ? flag.defaultVariant() : result.toString());
        }
        String share = shareOn(flag, result);
        if (share != null) {
            return words("share-on", share);
        }
        Map<String, Integer> weights = Operation.of(result).weights();
        return weights.isEmpty()
                ? vague("custom")
                : words("split", join("list", weights.keySet().stream()
                        .map(name -> words("share", variant(flag, name), percent(weights, name))).toList()),
                        variant(flag, flag.defaultVariant()));
    }

    /** Returns null unless the result is a split that leaves everyone else off. */
    private static @Nullable String shareOn(Flag flag, @Nullable Object result) {
        Map<String, Integer> weights = Operation.of(result).weights();
        return OnOff.of(flag).filter(names -> !weights.isEmpty() && names.off().equals(flag.defaultVariant()))
                .map(names -> percent(weights, names.on())).orElse(null);
    }

    private static String percent(Map<String, Integer> weights, String variant) {
        long total = Math.max(1, weights.values().stream().mapToLong(Integer::longValue).sum());
        return BigDecimal.valueOf(100L * weights.getOrDefault(variant, 0))
                .divide(BigDecimal.valueOf(total), new MathContext(4, RoundingMode.DOWN)).stripTrailingZeros()
                .toPlainString();
    }

    private String variant(Flag flag, @Nullable String name) {
        if (name == null) {
            return words("code-default");
        }
        return switch (flag.variants().get(name)) {
            case Boolean on -> words(on ? "on" : "off");
            case Number number -> number.toString();
            case String text -> quoted(text);
            case null, default -> vague("variant", quoted(name));
        };
    }

    /** @param nested whether it stands beside others, and so needs parentheses if it has several parts */
    String condition(@Nullable Object logic, boolean nested) {
        Operation step = Operation.of(logic);
        if ((step.is("and") || step.is("or")) && !step.operands().isEmpty()) {
            String text = join(step.operator(), step.operands().stream().map(one -> condition(one, true)).toList());
            return nested ? words("group", text) : text;
        }
        if (step.is("!")) {
            return test(Operation.of(step.first()), true).orElseGet(() -> words("not", condition(step.first(), false)));
        }
        return test(step, false).or(() -> comparison(step)).orElseGet(() -> vague("custom-condition"));
    }

    private Optional<String> test(Operation step, boolean negated) {
        if (step.is("$ref")) {
            return Optional.of(words(negated ? "segment-not" : "segment", literal(step.first())));
        }
        String attribute = shorten(Operation.of(step.first()).attribute());
        if (attribute.isEmpty() || step.operands().size() != 2) {
            return Optional.empty();
        }
        if (step.is("in") && step.last() instanceof List<?> values && !values.isEmpty()
                && values.stream().allMatch(SentenceWriter::isScalar)) {
            Set<String> typed = values.stream().filter(one -> !(one instanceof String)).map(String::valueOf)
                    .collect(Collectors.toSet());
            List<String> names = values.stream().filter(one -> !(one instanceof String text && typed.contains(text)))
                    .map(this::literal).toList();
            return Optional.of(words(negated ? "is-not" : "is", attribute, join("or", names)));
        }
        return Optional.ofNullable(TESTS.get(step.operator())).filter(_ -> isScalar(step.last()))
                .map(key -> negated ? OPPOSITES.get(key) : key).map(key -> words(key, attribute, literal(step.last())));
    }

    private Optional<String> comparison(Operation step) {
        String attribute = shorten(Operation.of(step.first()).attribute());
        if (attribute.isEmpty() || !isScalar(step.last())) {
            return Optional.empty();
        }
        if (step.is("sem_ver") && step.operands().size() == 3 && step.operands().get(1) instanceof String sign) {
            return Optional.of(attribute + " " + shorten(SIGNS.getOrDefault(sign, sign) + " " + step.last()));
        }
        return Optional.ofNullable(SIGNS.get(step.operator())).filter(_ -> step.operands().size() == 2)
                .map(sign -> attribute + " " + sign + " " + literal(step.last()));
    }

    private static boolean isScalar(@Nullable Object value) {
        return value instanceof String || value instanceof Number || value instanceof Boolean;
    }

    /** Quotes text that could be taken for a number, or for a part of the sentence. */
    String literal(@Nullable Object value) {
        return value instanceof String text && !BARE.matcher(text).matches()
                ? quoted(text)
                : shorten(String.valueOf(value));
    }

    private String quoted(String text) {
        complete &= !text.contains("”");
        return "“" + shorten(text) + "”";
    }

    private String shorten(String text) {
        if (text.codePointCount(0, text.length()) <= MAX_CHARACTERS) {
            return text;
        }
        complete = false;
        return text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "…";
    }

    String join(String key, List<String> parts) {
        String text = parts.stream().limit(MAX_PARTS).reduce((left, right) -> words(key, left, right)).orElse("");
        return parts.size() > MAX_PARTS ? vague("more", text, parts.size() - MAX_PARTS) : text;
    }

    /** Returns words that leave something out. */
    String vague(String key, Object... arguments) {
        complete = false;
        return words(key, arguments);
    }

    String words(String key, Object... arguments) {
        return messages.getMessage("flags.say." + key, arguments, LocaleContextHolder.getLocale());
    }
}
