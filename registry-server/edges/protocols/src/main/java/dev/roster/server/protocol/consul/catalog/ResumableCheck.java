package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.registry.instance.CheckRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The definition of a check that an agent runs, stored as JSON in a detail of its instance for an agent that has lost its
 * folder. Any client can pose as an agent, so a check returns only to the address that it came from, and only if it
 * changes nothing.
 *
 * @param from the address of the connection that registered it
 */
record ResumableCheck(String from, AgentChecks.LocalDefinition definition) {
    /** Begins the name of the detail, which ends with the check's id in Roster. */
    static final String DETAIL = "agentCheck.";

    /** Returns the value of the detail. It is null for a POST, and with headers, which every reader would see. */
    @Nullable
    String toDetail() {
        CheckRequest request = definition.check().request();
        return request == null || (request.headers().isEmpty() && !request.method().equals("POST"))
                ? JsonMapper.shared().writeValueAsString(this)
                : null;
    }

    /** Returns the definition in a detail, if the agent at this address may run it. */
    static Optional<AgentChecks.LocalDefinition> resume(@Nullable String detail, String address) {
        return Optional.ofNullable(detail).map(json -> JsonMapper.shared().readValue(json, ResumableCheck.class))
                .filter(check -> check.from.equals(address)).map(ResumableCheck::definition);
    }
}
