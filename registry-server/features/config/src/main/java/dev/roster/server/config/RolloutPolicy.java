package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How the changes of a namespace are rolled out. It is stored in {@code config/rollout-policy/<namespace>}.
 *
 * @param automaticUndo whether a publication is undone if the requests of its application fail right after it
 * @param minRequests how many requests the new version of a gray release must serve in each step
 * @param waitForCapacity whether a canary's step waits until its instances can carry the step's share
 * @param manualPromotion whether rollouts stop after their last step
 * @param deadline how long a step may be overdue before it counts as stalled
 * @param defaultSteps the {@link DefaultPlan}; empty if changes reach all clients at once
 * @param query the PromQL expression that fails a rollout by returning a series; null for none
 * @param dataQuery the expression that must return a series before a step advances; null for none
 * @param number 0 for the defaults, incremented on each update
 */
public record RolloutPolicy(boolean automaticUndo, int minRequests, boolean waitForCapacity, boolean manualPromotion,
        Duration deadline, List<Step> defaultSteps, @Nullable String query, @Nullable String dataQuery,
        long number) {

    public static final RolloutPolicy DEFAULT = new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(30),
            List.of(), null, null, 0);

    private static final int FORMAT = 3;
    private static final int MAX_MIN_REQUESTS = 1_000_000;
    private static final int MAX_STEPS = 10;
    private static final int MAX_QUERY_CHARACTERS = 2000;
    private static final Pattern UNKNOWN_VARIABLE = Pattern
            .compile("\\$(?!(namespace|service|version|host)\\b)\\{?[A-Za-z_]\\w*}?");
    private static final Pattern COMPARED_AS_TEXT = Pattern.compile("=\\s*[\"'`][^\"'`]*\\$(service|version|host)");

    /** A step of the default plan: a share of the instances, and how long they are watched. */
    public record Step(int percentage, Duration bake) {
        public static final Duration DEFAULT_BAKE = Duration.ofMinutes(5);

        public Step {
            InvalidArgumentException.checkRange("defaultSteps.percentage", percentage, 1, 100);
            if (bake.toSeconds() < 5 || bake.compareTo(Duration.ofDays(30)) > 0) {
                throw new InvalidArgumentException("defaultSteps.bake", bake, "PT5S to P30D");
            }
        }
    }

    /** Rejects values out of range with {@link InvalidArgumentException}. */
    public RolloutPolicy {
        InvalidArgumentException.checkRange("minRequests", minRequests, 0, MAX_MIN_REQUESTS);
        if (deadline.toSeconds() < 1 || deadline.compareTo(Duration.ofDays(30)) > 0) {
            throw new InvalidArgumentException("deadline", deadline, "PT1S to P30D");
        }
        defaultSteps = List.copyOf(defaultSteps);
        List<Integer> shares = defaultSteps.stream().map(Step::percentage).toList();
        if (shares.size() > MAX_STEPS || !shares.equals(shares.stream().distinct().sorted().toList())) {
            throw new InvalidArgumentException("defaultSteps", shares, "at most " + MAX_STEPS + " rising percentages");
        }
        query = query == null || query.isBlank() ? null : checked("query", query.strip());
        dataQuery = dataQuery == null || dataQuery.isBlank() ? null : checked("dataQuery", dataQuery.strip());
        if (query == null && dataQuery != null) {
            throw new InvalidArgumentException("dataQuery", dataQuery, "none, or also a query");
        }
    }

    /** A mistake with a variable would match no series, which looks like success. */
    private static String checked(String field, String query) {
        if (query.length() > MAX_QUERY_CHARACTERS) {
            throw new InvalidArgumentException(field, query.length() + " characters",
                    "at most " + MAX_QUERY_CHARACTERS);
        }
        Matcher unknown = UNKNOWN_VARIABLE.matcher(query);
        if (unknown.find()) {
            throw new InvalidArgumentException(field, unknown.group(), "$namespace, $service, $version or $host");
        }
        Matcher text = COMPARED_AS_TEXT.matcher(query);
        if (text.find()) {
            throw new InvalidArgumentException(field, text.group(),
                    "=~ or !~, since the variable is a regular expression");
        }
        return query;
    }

    /** Returns the policy of a namespace at a revision. */
    public static RolloutPolicy of(ReadView view, NamespaceName namespace) {
        return view.find(key(namespace)).map(stored -> read(stored.value())).orElse(DEFAULT);
    }

    static Key key(NamespaceName namespace) {
        return Key.of("config/rollout-policy/" + namespace);
    }

    RolloutPolicy numbered(long next) {
        return new RolloutPolicy(automaticUndo, minRequests, waitForCapacity, manualPromotion, deadline, defaultSteps,
                query, dataQuery, next);
    }

    Value write() {
        ValueWriter writer = new ValueWriter(dataQuery == null ? 2 : FORMAT).flag(automaticUndo).number(minRequests)
                .flag(waitForCapacity)
                .flag(manualPromotion).duration(deadline).number(number).count(defaultSteps.size());
        defaultSteps.forEach(step -> writer.octet(step.percentage).duration(step.bake));
        writer.optionalText(query);
        return (dataQuery == null ? writer : writer.text(dataQuery)).toValue();
    }

    static RolloutPolicy read(Value value) {
        ValueReader reader = new ValueReader(value, FORMAT);
        boolean automaticUndo = reader.flag("automaticUndo");
        int minRequests = (int) reader.number("minRequests");
        boolean waitForCapacity = reader.flag("waitForCapacity");
        boolean manualPromotion = reader.flag("manualPromotion");
        Duration deadline = reader.duration("deadline");
        long number = reader.number("number");
        List<Step> steps = IntStream.range(0, reader.version() == 1 ? 0 : reader.count("defaultSteps"))
                .mapToObj(_ -> new Step(reader.octet("percentage"), reader.duration("bake"))).toList();
        String query = reader.version() == 1 ? null : reader.optionalText("query");
        String dataQuery = reader.version() < FORMAT ? null : reader.text("dataQuery");
        reader.end();
        return new RolloutPolicy(automaticUndo, minRequests, waitForCapacity, manualPromotion, deadline, steps, query,
                dataQuery, number);
    }

    String describe() {
        return "default steps " + defaultSteps.stream().map(step -> step.percentage + "% " + step.bake).toList()
                + ", automatic undo " + automaticUndo + ", min requests " + minRequests + ", wait for capacity "
                + waitForCapacity + ", manual promotion " + manualPromotion + ", deadline " + deadline
                + (query == null ? "" : ", query " + query) + (dataQuery == null ? "" : ", data query " + dataQuery);
    }
}
