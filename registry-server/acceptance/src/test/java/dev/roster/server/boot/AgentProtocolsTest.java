package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** The main path; {@link AgentProtocolsIT} has the rest. */
class AgentProtocolsTest extends AgentWithProtocols {

    @Test
    void standsInForAConsulAgentAndAnEtcdProxy() throws IOException {
        Agent agent = agent("127.0.0.21").start();

        agent.put("agent/service/register", "{'Name':'$','Port':80,'Check':{" + httpCheck() + "}}");

        eventually(() -> assertThat(checks()).containsExactly("127-0-0-21 serfHealth passing",
                "127-0-0-21 service:$ passing"));
        HttpResponse<String> fresh = agent.ask("health/service/$?passing");
        assertThat(tree(fresh).at("/0/Service/Address").asString()).isEqualTo("127.0.0.21");
        assertThat(agent.putKey(adminToken(), "$", ByteString.EMPTY)).isEqualTo(Status.Code.OK);

        consulLink.cut();

        HttpResponse<String> stale = agent.ask("health/service/$?passing");
        assertThat(stale.body()).isEqualTo(fresh.body());
        assertThat(stale.headers().firstValue("Roster-Stale")).hasValue("true");
        assertThat(fresh.headers().firstValue("Roster-Stale")).isEmpty();
    }
}
