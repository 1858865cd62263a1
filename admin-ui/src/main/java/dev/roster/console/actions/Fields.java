package dev.roster.console.actions;

import dev.roster.api.Problem;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flaw;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a form as they were typed, and what is wrong with them. Reading a field notes its flaw; an empty field reads as
 * null, so that the server's default counts. Fields are named as the API names them. Lives as long as the request.
 */
final class Fields {
    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,9}");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,9}(?:[.,][0-9]{1,20})?");

    private final Map<String, String> typed;
    private final Map<String, Flaw> flaws = new HashMap<>();

    Fields(Map<String, String> typed) {
        this.typed = new HashMap<>(typed);
    }

    /** What stands in a field, possibly nothing. */
    public String get(String name) {
        return typed.getOrDefault(name, "");
    }

    public boolean has(String name) {
        return !get(name).isBlank();
    }

    public @Nullable Flaw flaw(String name) {
        return flaws.get(name);
    }

    public boolean isFlawed() {
        return !flaws.isEmpty();
    }

    /** Fills a field so that reading it gives the value again. */
    Fields set(String name, @Nullable Object value) {
        typed.put(name, switch (value) {
            case null -> "";
            case Boolean ticked -> ticked ? "on" : "";
            case Double number -> BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
            case Duration time -> BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString();
            case Map<?, ?> pairs ->
                pairs.entrySet().stream().map(Fields::line).sorted().collect(Collectors.joining("\n"));
            default -> value.toString();
        });
        return this;
    }

    @Nullable
    String text(String name) {
        return has(name) ? get(name).strip() : null;
    }

    void require(String... names) {
        Stream.of(names).filter(name -> !has(name)).forEach(name -> flaws.put(name, Flaw.of(name, "field.flaw.empty")));
    }

    @Nullable
    Integer whole(String name) {
        return has(name) && fits(name, get(name).strip(), WHOLE, "field.flaw.whole")
                ? Integer.valueOf(get(name).strip())
                : null;
    }

    @Nullable
    Double decimal(String name) {
        return has(name) && fits(name, get(name).strip(), DECIMAL, "field.flaw.number")
                ? Double.valueOf(get(name).strip().replace(',', '.'))
                : null;
    }

    @Nullable
    Duration seconds(String name) {
        Double seconds = decimal(name);
        return seconds == null ? null : Duration.ofMillis(Math.round(seconds * 1000));
    }

    List<String> lines(String name) {
        return get(name).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    /**
     * Lines of {@code name=value}.
     *
     * @param stored what the field was filled with. An untouched line gives its entry back exactly, also one with line breaks
     *        or with an equals sign in its name
     */
    Map<String, String> pairs(String name, Map<String, String> stored) {
        Map<String, Map.Entry<String, String>> untouched = new HashMap<>();
        stored.entrySet().forEach(entry -> untouched.put(line(entry), entry));
        Map<String, String> pairs = new TreeMap<>();
        for (String line : lines(name)) {
            Map.Entry<String, String> entry = untouched.get(line);
            int sign = line.indexOf('=');
            if (entry != null) {
                pairs.put(entry.getKey(), entry.getValue());
            } else if (sign < 1
                    || pairs.put(line.substring(0, sign).strip(), line.substring(sign + 1).strip()) != null) {
                flaws.putIfAbsent(name, new Flaw(name, "field.flaw.pair", line));
            }
        }
        return pairs;
    }

    /** Lines of {@code name=number}. */
    Map<String, Integer> numbers(String name) {
        return pairs(name, Map.of()).entrySet().stream()
                .filter(entry -> fits(name, entry.getValue(), WHOLE, "field.flaw.whole"))
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> Integer.valueOf(entry.getValue())));
    }

    /**
     * Marks the fields that the server has refused, and returns its problem.
     *
     * @throws RefusedException {@code e} itself if other input would not help
     */
    Problem refused(RefusedException e) {
        if (e.status() != 400 && e.status() != 409) {
            throw e;
        }
        for (Problem.Violation violation : e.problem().violations()) {
            String name = typed.containsKey(violation.field())
                    ? violation.field()
                    : violation.field().replaceFirst("\\..*", "");
            flaws.put(name, new Flaw(name, null, violation.expected()));
        }
        return e.problem();
    }

    private boolean fits(String name, String text, Pattern pattern, String key) {
        boolean fits = pattern.matcher(text).matches();
        if (!fits) {
            flaws.putIfAbsent(name, new Flaw(name, key, text));
        }
        return fits;
    }

    private static String line(Map.Entry<?, ?> entry) {
        return (entry.getKey() + "=" + entry.getValue()).replaceAll("\\R", " ").strip();
    }
}
