package dev.roster.console.loglevels;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the page of an instance shows of its temporary log levels.
 *
 * @param path the address of the form that sets one
 * @param permitted whether the user's role is enough to set one
 */
public record LogLevelCard(String path, InstanceLogLevels found, boolean permitted) {
    static final String API_PATH = "/namespaces/{namespace}/services/{service}/instances/{id}/log-levels";

    /**
     * Returns the card; null if the user is no editor of the service. An instance that is not registered may still run,
     * so it has one as long as it has levels.
     */
    public static @Nullable LogLevelCard of(String ns, String service, String id, Rights rights, Api api) {
        if (!rights.may(Permission.OPERATE_SERVICES, ns, service)) {
            return null;
        }
        InstanceLogLevels found = api.ask(ApiCall.get(API_PATH, ns, service, id), InstanceLogLevels.class);
        return found.support() == LogLevelSupport.UNREGISTERED && found.levels().isEmpty()
                ? null
                : of(ns, service, id, rights, found);
    }

    /** @param found the server's response, so the names are valid and need no escaping in a path */
    static LogLevelCard of(String ns, String service, String id, Rights rights, InstanceLogLevels found) {
        return new LogLevelCard("/console/ns/" + ns + "/services/" + service + "/instances/" + id + "/log-levels",
                found, !found.reviewRequired() || rights.may(Permission.ADMINISTER, ns));
    }

    /** Returns the key of the text that says why the user cannot set a level; null if they can. */
    public @Nullable String obstacle() {
        if (found.support() != LogLevelSupport.ENABLED) {
            return "log-levels.support." + found.support();
        }
        return permitted ? null : "log-levels.admins-only";
    }

    /** Returns the CSS class of a level's state. */
    public String mark(TemporaryLogLevel level) {
        return switch (level.state()) {
            case ACTIVE -> "up";
            case FAILED -> "down";
            case PENDING, ENDING, ENDED -> "waiting";
        };
    }

    /** Returns the remaining time, rounded up to minutes, or to seconds in the last minute. */
    public Duration left(TemporaryLogLevel level) {
        long seconds = Math.ceilDiv(level.remaining().toMillis(), 1000);
        return seconds < 60 ? Duration.ofSeconds(seconds) : Duration.ofMinutes(Math.ceilDiv(seconds, 60));
    }
}
