package dev.roster.api.cluster;

import java.time.Instant;
import java.util.List;

/**
 * The agents that have reported within a day to the members that have responded.
 *
 * @param members all members, by id
 * @param total how many agents match the query, listed or not
 * @param inNeed how many of those are silent or degraded
 * @param incomplete whether a member had more agents than it keeps
 * @param agents the requested page of them, the worst first and otherwise by host
 */
public record AgentListing(List<MemberResponse> members, int total, int inNeed, boolean incomplete,
        List<Agent> agents) {

    public AgentListing {
        members = List.copyOf(members);
        agents = List.copyOf(agents);
    }

    /**
     * An agent.
     *
     * @param state derived from its last report and that report's age
     * @param report its last report
     * @param lastSeen when that arrived
     * @param user the user or application whose token it has used
     * @param address the IP address that the report came from
     * @param member the member that has received it
     */
    public record Agent(AgentState state, AgentReport report, Instant lastSeen, String user, String address,
            String member) {}

    /** The state of an agent, worst first. */
    public enum AgentState {
        /** None of the members that have responded has had a report for 90 seconds. */
        SILENT,
        /** It reports problems. */
        DEGRADED,
        /** It reports no problems. */
        RUNNING,
        /** It has reported its shutdown. */
        STOPPED
    }
}
