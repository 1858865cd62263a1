package dev.roster.system.cloud;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcessBuilder;

/** Where one member serves the clients of other systems. */
public record ProtocolPorts(int eureka, int config, int consul, int dns, int apollo, int nacos, int zookeeper) {

    /** Switches the protocols on, at free ports. */
    public static ProtocolPorts enable(RosterProcessBuilder member) {
        member.property("roster.protocol.enabled", "eureka,config,consul,dns,apollo,nacos,zookeeper");
        return new ProtocolPorts(draw(member, "eureka"), draw(member, "config"), draw(member, "consul"),
                draw(member, "dns"), draw(member, "apollo"), drawForNacos(member), draw(member, "zookeeper"));
    }

    private static int drawForNacos(RosterProcessBuilder member) {
        int port = FreePorts.nextPair(1000);
        member.property("roster.protocol.nacos.port", Integer.toString(port));
        return port;
    }

    private static int draw(RosterProcessBuilder member, String protocol) {
        int port = FreePorts.next();
        member.property("roster.protocol." + protocol + ".port", Integer.toString(port));
        return port;
    }
}
