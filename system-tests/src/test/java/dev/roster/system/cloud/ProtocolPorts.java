package dev.roster.system.cloud;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcessBuilder;

/** Where one member serves the clients of Eureka, Config server, Consul and DNS. */
public record ProtocolPorts(int eureka, int config, int consul, int dns) {

    /** Switches the four protocols on, at free ports. */
    static ProtocolPorts enable(RosterProcessBuilder member) {
        member.property("roster.protocol.enabled", "eureka,config,consul,dns");
        return new ProtocolPorts(draw(member, "eureka"), draw(member, "config"), draw(member, "consul"),
                draw(member, "dns"));
    }

    private static int draw(RosterProcessBuilder member, String protocol) {
        int port = FreePorts.next();
        member.property("roster.protocol." + protocol + ".port", Integer.toString(port));
        return port;
    }
}
