package dev.roster.server.api.cluster;

import dev.roster.api.cluster.AgentListing;
import dev.roster.api.cluster.AgentListing.AgentState;
import dev.roster.api.cluster.AgentReport;
import dev.roster.api.cluster.MemberResponse;
import dev.roster.api.cluster.ProtocolListing;
import dev.roster.api.cluster.ProtocolListing.EnabledProtocol;
import dev.roster.api.cluster.ProtocolListing.ProtocolClient;
import dev.roster.api.cluster.ProtocolListing.ProtocolListener;
import dev.roster.server.inventory.AgentInventory;
import dev.roster.server.inventory.ListingQuery;
import dev.roster.server.inventory.MemberReply;
import dev.roster.server.inventory.ProtocolClients.Activity;
import dev.roster.server.inventory.ProtocolInventory;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The enabled protocols with their clients, and the agents. Needs no leader. */
@RestController
final class InventoryController {
    private final ProtocolInventory protocols;
    private final AgentInventory agents;

    InventoryController(ProtocolInventory protocols, AgentInventory agents) {
        this.protocols = protocols;
        this.agents = agents;
    }

    @GetMapping("/api/v1/protocols")
    @RequiresRole(Role.READER)
    ProtocolListing protocols(Caller caller, @RequestParam(defaultValue = "") String protocol,
            @RequestParam(defaultValue = "") String contains, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "100") int limit) {
        ProtocolInventory.Listing all = protocols.list(caller, protocol, new ListingQuery(contains, offset, limit));
        return new ProtocolListing(members(all.members()),
                all.protocols().stream().map(InventoryController::protocol).toList(), all.total(),
                all.clients().stream().map(InventoryController::client).toList());
    }

    @GetMapping("/api/v1/agents")
    @RequiresRole(Role.READER)
    AgentListing agents(Caller caller, @RequestParam(defaultValue = "") String contains,
            @RequestParam(defaultValue = "0") int offset, @RequestParam(defaultValue = "100") int limit) {
        AgentInventory.Listing all = agents.list(caller, new ListingQuery(contains, offset, limit));
        return new AgentListing(members(all.members()), all.total(), all.inNeed(), all.incomplete(),
                all.agents().stream().map(InventoryController::agent).toList());
    }

    /** The feature checks the role: a role required here would count as a use of the token in all namespaces. */
    @PostMapping(path = "/api/v1/agents/report", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.NONE)
    @NotAudited(because = "agents report all the time")
    ResponseEntity<Void> report(Caller caller, @RequestBody AgentReport report) {
        agents.add(caller, new dev.roster.server.inventory.AgentReport(report.host(), report.port(), report.version(),
                report.cachedResponses(), report.dnsServices(), report.instances(), report.files(), report.troubles(),
                report.stopped()));
        return ResponseEntity.noContent().build();
    }

    private static List<MemberResponse> members(List<MemberReply> replies) {
        return replies.stream()
                .map(one -> new MemberResponse(one.member(), MemberResponse.Status.valueOf(one.status().name())))
                .toList();
    }

    private static EnabledProtocol protocol(ProtocolInventory.Enabled protocol) {
        return new EnabledProtocol(protocol.name(),
                protocol.listeners().entrySet().stream().map(one -> listener(one.getKey(), one.getValue())).toList(),
                protocol.clients(), protocol.incomplete());
    }

    private static ProtocolListener listener(String member, ProtocolInventory.Listener listener) {
        return new ProtocolListener(member, listener.ports(), listener.url(), listener.tls(), listener.namespace());
    }

    private static ProtocolClient client(ProtocolInventory.Client client) {
        Activity activity = client.activity();
        return new ProtocolClient(client.protocol(), activity.id().address(), activity.id().user(), client.members(),
                activity.since(), activity.lastSeen(), activity.calls(), activity.denied(), activity.streams());
    }

    private static AgentListing.Agent agent(AgentInventory.Agent agent) {
        AgentInventory.Received last = agent.last();
        dev.roster.server.inventory.AgentReport report = last.report();
        return new AgentListing.Agent(AgentState.valueOf(agent.state().name()),
                new AgentReport(report.host(), report.port(), report.version(), report.cachedResponses(),
                        report.dnsServices(), report.instances(), report.files(), report.troubles(), report.stopped()),
                last.at(), last.user(), last.address(), agent.member());
    }
}
