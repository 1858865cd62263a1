package dev.roster.server.api.watch;

import dev.roster.api.watch.WatchRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.subscriber.SubscriberName;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of the clients for which an agent reads a single stream. Each stays a subscriber of its own.
 *
 * @param name null if it does not acknowledge
 * @param acknowledged the revision that it has applied, which may be older than the start of the stream
 * @param logLevels the instance whose log levels it receives, null for none
 */
record MergedClient(@Nullable SubscriberName name, long acknowledged, @Nullable InstanceKey logLevels) {
    static final String HEADER = "Roster-Merged-For";

    private static final int MAX_CLIENTS = 32;
    private static final Pattern FORM = Pattern.compile("([^;]+)?;(\\d{1,18});([^;]+)?");

    /** Returns the clients in the header, none if it is absent. */
    static List<MergedClient> read(Caller caller, @Nullable String header, WatchRequest body) {
        if (header == null) {
            return List.of();
        }
        String[] entries = header.split(",", -1);
        if (entries.length > MAX_CLIENTS || body.since() == null) {
            throw ProblemException.invalidArgument(HEADER, entries.length + " clients",
                    "at most " + MAX_CLIENTS + " clients, in a request with since");
        }
        return Stream.of(entries).map(entry -> parse(caller, entry.strip())).toList();
    }

    private static MergedClient parse(Caller caller, String entry) {
        Matcher parts = FORM.matcher(entry);
        if (!parts.matches()) {
            throw malformed(entry);
        }
        try {
            return new MergedClient(parts.group(1) == null ? null : new SubscriberName(parts.group(1)),
                    Long.parseLong(parts.group(2)), WatchRequestReader.logLevels(caller, parts.group(3)));
        } catch (InvalidArgumentException | ProblemException e) {
            throw malformed(entry);
        }
    }

    private static ProblemException malformed(String entry) {
        return ProblemException.invalidArgument(HEADER, entry,
                "subscriber;revision;namespace/service/id, where the first and the last may be empty");
    }
}
