package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.cloud.Members.Answer;
import dev.roster.system.cloud.Members.Edge;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import tools.jackson.databind.JsonNode;

/** The service {@code crowd} in the words of each protocol. Its instances differ by their ports, which nobody calls. */
record CrowdService(Members members, Duration ttl) {

    static final List<Edge> WRITERS = List.of(Edge.API, Edge.EUREKA, Edge.CONSUL);
    static final List<Edge> READERS = List.of(Edge.API, Edge.EUREKA, Edge.CONSUL, Edge.DNS);

    private static final String API = "/api/v1/namespaces/default/services/crowd";
    private static final Record QUESTION = Record.newRecord(Name.fromConstantString("crowd.service.consul."), Type.SRV,
            DClass.IN);

    Answer register(Edge edge, int port) throws InterruptedException {
        return switch (edge) {
            case API -> members.insist(edge, "PUT", API + "/instances/i" + port, """
                    {"host": "127.0.0.1", "port": %d, "ttl": "%s"}""".formatted(port, ttl));
            case EUREKA -> members.insist(edge, "POST", "/eureka/apps/CROWD", """
                    {"instance": {"instanceId": "i%1$d", "app": "CROWD", "vipAddress": "crowd", "hostName": "127.0.0.1",
                     "ipAddr": "127.0.0.1", "port": {"$": %1$d, "@enabled": "true"}, "status": "UP",
                     "leaseInfo": {"renewalIntervalInSecs": 1, "durationInSecs": %2$d}, "lastDirtyTimestamp": 1,
                     "dataCenterInfo": {"@class": "com.netflix.appinfo.MyDataCenterInfo", "name": "MyOwn"}}}"""
                    .formatted(port, ttl.toSeconds()));
            case CONSUL -> members.insist(edge, "PUT", "/v1/agent/service/register", """
                    {"ID": "i%1$d", "Name": "crowd", "Address": "127.0.0.1", "Port": %1$d,
                     "Check": {"TTL": "%2$ds", "DeregisterCriticalServiceAfter": "2m"}}""".formatted(port,
                    ttl.toSeconds()));
            case CONFIG, DNS -> throw new IllegalArgumentException(edge + " registers nothing");
        };
    }

    Answer heartbeat(Edge edge, int port) throws InterruptedException {
        return switch (edge) {
            case API -> members.insist(edge, "PUT", API + "/instances/i" + port + "/heartbeat", "");
            case EUREKA ->
                members.insist(edge, "PUT", "/eureka/apps/CROWD/i" + port + "?status=UP&lastDirtyTimestamp=1", "");
            case CONSUL -> members.insist(edge, "PUT", "/v1/agent/check/pass/service:i" + port, "");
            case CONFIG, DNS -> throw new IllegalArgumentException(edge + " takes no heartbeats");
        };
    }

    /** Returns the ports of the instances that a member shows as healthy; empty if it does not answer. */
    Optional<Set<Integer>> lookUp(Edge edge, int member) throws InterruptedException {
        return switch (edge) {
            case API -> members.ask(member, edge, "GET", API + "?healthy=true", "")
                    .map(answer -> answer.status() == 404
                            ? Set.of()
                            : ports(answer.json().path("instances").valueStream(), "/port"));
            case EUREKA -> members.ask(member, edge, "GET", "/eureka/apps/", "")
                    .map(answer -> ports(upInEureka(answer.json()), "/port/$"));
            case CONSUL -> members.ask(member, edge, "GET", "/v1/health/service/crowd?passing", "")
                    .map(answer -> ports(answer.json().valueStream(), "/Service/Port"));
            case DNS -> resolve(member);
            case CONFIG -> throw new IllegalArgumentException(edge + " shows no instances");
        };
    }

    private static Stream<JsonNode> upInEureka(JsonNode registry) {
        return registry.at("/applications/application").valueStream()
                .filter(application -> application.path("name").asString().equals("CROWD"))
                .flatMap(application -> application.path("instance").valueStream())
                .filter(instance -> instance.path("status").asString().equals("UP"));
    }

    private static Set<Integer> ports(Stream<JsonNode> instances, String pointer) {
        return instances.map(instance -> instance.at(pointer).asInt()).collect(Collectors.toUnmodifiableSet());
    }

    private Optional<Set<Integer>> resolve(int member) {
        SimpleResolver resolver = new SimpleResolver(
                new InetSocketAddress("127.0.0.1", members.ports(Edge.DNS).get(member)));
        resolver.setTCP(true);
        resolver.setTimeout(Duration.ofSeconds(2));
        try {
            Message answer = resolver.send(Message.newQuery(QUESTION));
            assertThat(answer.getRcode()).as(answer::toString).isIn(Rcode.NOERROR, Rcode.NXDOMAIN, Rcode.SERVFAIL);
            return answer.getRcode() == Rcode.SERVFAIL
                    ? Optional.empty()
                    : Optional.of(answer.getSection(Section.ANSWER).stream().map(one -> ((SRVRecord) one).getPort())
                            .collect(Collectors.toUnmodifiableSet()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
