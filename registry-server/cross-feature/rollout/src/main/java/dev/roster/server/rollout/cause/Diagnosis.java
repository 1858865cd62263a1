package dev.roster.server.rollout.cause;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.ErrorRate;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A service whose requests fail, and why.
 *
 * @param calls the chain of failing calls from it to the cause; empty if the cause is its own
 * @param firstCalls its calls to the first of those; null if it has reported none since they began to fail
 */
public record Diagnosis(ServiceKey service, ErrorRate rate, List<ServiceKey> calls, @Nullable ErrorRate firstCalls,
        Cause cause) {

    /** Returns what a reader of the service may know. That includes where its own calls fail. */
    public Diagnosis shownTo(Caller caller) {
        int readable = (int) calls.stream().takeWhile(one -> caller.may(Role.READER, one.place())).count();
        if (readable == calls.size()
                && cause.changes().stream().allMatch(one -> caller.may(Role.READER, one.item().place()))) {
            return this;
        }
        List<ServiceKey> known = calls.stream().limit(readable + 1L).toList();
        return new Diagnosis(service, rate, known, firstCalls,
                Cause.of(Cause.Kind.HIDDEN, known.isEmpty() ? service : known.getLast()));
    }

    /** Returns it in English. */
    public String message() {
        String name = service.name().value();
        return (calls.isEmpty()
                ? Math.round(rate.percent()) + "% of the requests to " + name + " fail. "
                : name + " fails because its calls to " + calls.getFirst().name() + " fail"
                        + calls.stream().skip(1).map(one -> ", and those to " + one.name() + " behind it")
                                .collect(Collectors.joining())
                        + ". ")
                + cause.sentence() + ".";
    }
}
