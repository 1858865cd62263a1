package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;

/**
 * How the changes of a namespace are rolled out. It is stored in {@code config/rollout-policy/<namespace>}, which older
 * members never read.
 *
 * @param automaticUndo whether a publication is undone if the requests of its application fail right after it
 * @param minRequests how many requests the new version of a gray release must serve in each step
 * @param waitForCapacity whether a canary's step waits until its instances can carry the step's share
 * @param manualPromotion whether rollouts stop after their last step
 * @param deadline how long a step may be overdue before it counts as stalled
 * @param number 0 for the defaults, incremented on each update
 */
public record RolloutPolicy(boolean automaticUndo, int minRequests, boolean waitForCapacity, boolean manualPromotion,
        Duration deadline, long number) {

    public static final RolloutPolicy DEFAULT = new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(30), 0);

    private static final int FORMAT = 1;
    private static final int MAX_MIN_REQUESTS = 1_000_000;

    /** Rejects values out of range with {@link InvalidArgumentException}. */
    public RolloutPolicy {
        InvalidArgumentException.checkRange("minRequests", minRequests, 0, MAX_MIN_REQUESTS);
        if (deadline.toSeconds() < 1 || deadline.compareTo(Duration.ofDays(30)) > 0) {
            throw new InvalidArgumentException("deadline", deadline, "PT1S to P30D");
        }
    }

    /** Returns the policy of a namespace at a revision. */
    public static RolloutPolicy of(ReadView view, NamespaceName namespace) {
        return view.find(key(namespace)).map(stored -> read(stored.value())).orElse(DEFAULT);
    }

    static Key key(NamespaceName namespace) {
        return Key.of("config/rollout-policy/" + namespace);
    }

    RolloutPolicy numbered(long next) {
        return new RolloutPolicy(automaticUndo, minRequests, waitForCapacity, manualPromotion, deadline, next);
    }

    Value write() {
        return new ValueWriter(FORMAT).flag(automaticUndo).number(minRequests).flag(waitForCapacity)
                .flag(manualPromotion).duration(deadline).number(number).toValue();
    }

    static RolloutPolicy read(Value value) {
        ValueReader reader = new ValueReader(value, FORMAT);
        RolloutPolicy policy = new RolloutPolicy(reader.flag("automaticUndo"), (int) reader.number("minRequests"),
                reader.flag("waitForCapacity"), reader.flag("manualPromotion"), reader.duration("deadline"),
                reader.number("number"));
        reader.end();
        return policy;
    }

    String describe() {
        return "automatic undo " + automaticUndo + ", min requests " + minRequests + ", wait for capacity "
                + waitForCapacity + ", manual promotion " + manualPromotion + ", deadline " + deadline;
    }
}
