package dev.roster.console.editor;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a rollout, as its form holds it. A canary uses only the percentages.
 *
 * @param rows one for each step; those that choose nobody are left out of the plan
 * @param automatic whether steps follow each other without being asked for
 */
public record Steps(List<Row> rows, boolean automatic, String minClients, String maxErrors, String maxUnhealthy) {
    /** The limits of the API. */
    private static final int MAX_ROWS = 20;
    private static final int MAX_MINUTES = 30 * 24 * 60;
    private static final Pattern COMMA = Pattern.compile("[,，]");

    /** A step. Lists are written with commas, labels as {@code zone=eu-1a}. */
    record Row(String instances, String addresses, String labels, String percentage, String minutes) {
        private boolean blank() {
            return (instances + addresses + labels + percentage).isEmpty();
        }

        private boolean valid() {
            return (percentage.isEmpty() || within(percentage, 0, 100)) && within(minutes, 1, MAX_MINUTES)
                    && list(labels).stream().allMatch(label -> label.indexOf('=') > 0)
                    && labelsByKey().size() == list(labels).size();
        }

        private Map<String, String> labelsByKey() {
            Map<String, String> byKey = new LinkedHashMap<>();
            list(labels).stream().map(label -> label.split("=", 2))
                    .forEach(pair -> byKey.put(pair[0].strip(), pair[1].strip()));
            return byKey;
        }

        private GrayStep step() {
            return new GrayStep(list(instances), list(addresses), labelsByKey(),
                    percentage.isEmpty() ? null : Integer.valueOf(percentage),
                    Duration.ofMinutes(Long.parseLong(minutes)));
        }
    }

    /** One client, then its zone. Shares stand in for what is not known. */
    static Steps proposal(@Nullable String client, @Nullable String zone) {
        return new Steps(List.of(client == null ? new Row("", "", "", "10", "5") : new Row(client, "", "", "", "5"),
                zone == null ? new Row("", "", "", "50", "10") : new Row("", "", "zone=" + zone, "", "10")),
                true, client == null ? "0" : "1", "0", "0");
    }

    /** Returns the steps of a canary. */
    public static Steps ofPercentages(List<Integer> percentages) {
        return new Steps(percentages.stream().map(one -> new Row("", "", "", one.toString(), "")).toList(), true, "",
                "", "");
    }

    /** Returns the percentages that are filled in. */
    public List<String> percentages() {
        return rows.stream().map(Row::percentage).filter(one -> !one.isEmpty()).toList();
    }

    /** Reads a form, in which the fields of a step end with its number. Adds a step if that button was pressed. */
    public static Steps of(Map<String, String> fields) {
        List<Row> rows = IntStream.rangeClosed(1, MAX_ROWS).filter(n -> fields.containsKey("percentage" + n))
                .mapToObj(n -> new Row(text(fields, "instances" + n), text(fields, "addresses" + n),
                        text(fields, "labels" + n), text(fields, "percentage" + n), text(fields, "minutes" + n)))
                .toList();
        Steps steps = new Steps(rows, !"false".equals(fields.get("automatic")), text(fields, "minClients"),
                text(fields, "maxErrors"), text(fields, "maxUnhealthy"));
        return fields.containsKey("longer") ? steps.longer() : steps;
    }

    public boolean full() {
        return rows.size() == MAX_ROWS;
    }

    private Steps longer() {
        return new Steps(
                Stream.concat(rows.stream(), Stream.of(new Row("", "", "", "", "10"))).limit(MAX_ROWS).toList(),
                automatic, minClients, maxErrors, maxUnhealthy);
    }

    Optional<EditFlaw> findFlaw() {
        if (rows.stream().allMatch(Row::blank)) {
            return Optional.of(EditFlaw.of("", "steps.flaw.none"));
        }
        if (!within(minClients, 0, Integer.MAX_VALUE) || !within(maxErrors, 0, 100) || !within(maxUnhealthy, 0, 100)) {
            return Optional.of(EditFlaw.of("", "steps.flaw.limits"));
        }
        return rows.stream().filter(row -> !row.blank() && !row.valid()).findFirst()
                .map(row -> EditFlaw.of("step" + (rows.indexOf(row) + 1), "steps.flaw.row"));
    }

    /** For a plan without a flaw. The document is that of the change set, unless {@code set} is 0. */
    GrayReleaseRequest request(long set, ConfigChangeRequest change) {
        boolean own = set == 0;
        return new GrayReleaseRequest(own ? null : set, own ? change.format() : null, own ? change.content() : null,
                own ? change.comment() : null, rows.stream().filter(row -> !row.blank()).map(Row::step).toList(),
                automatic, Integer.valueOf(minClients), Integer.valueOf(maxErrors), Integer.valueOf(maxUnhealthy));
    }

    private static String text(Map<String, String> fields, String name) {
        return fields.getOrDefault(name, "").strip();
    }

    private static List<String> list(String text) {
        return COMMA.splitAsStream(text).map(String::strip).filter(part -> !part.isEmpty()).toList();
    }

    private static boolean within(String number, int least, int most) {
        return number.matches("[0-9]{1,9}") && Integer.parseInt(number) >= least && Integer.parseInt(number) <= most;
    }
}
