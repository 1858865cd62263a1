package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

class AgentTest extends CatalogServerTest {
    private static final String INSTANCE = "namespaces/default/services/$/instances/$:127-0-0-1";

    @Autowired
    private MeterRegistry meters;

    @Test
    void aServiceIsAnInstanceForEverybody() {
        String tag = "t".repeat(200);
        register("'Name':'$','Port':80,'Tags':['z','" + tag
                + "'],'Meta':{'zone':'a'},'Weights':{'Passing':3,'Warning':2}");

        assertThat(answer("agent/services").get(name)).isEqualTo(tree("""
                {'Kind':'','ID':'$','Service':'$','Tags':['z','%s'],'Address':'127.0.0.1','TaggedAddresses':{},
                 'Meta':{'zone':'a'},'Port':80,'Weights':{'Passing':3,'Warning':2},'EnableTagOverride':false,
                 'Datacenter':'dc1','CreateIndex':0,'ModifyIndex':0}""".formatted(tag)));
        assertThat(api("GET", INSTANCE, "").required("weight").asInt()).isEqualTo(3);

        put("agent/service/deregister/$", "");

        assertThat(answer("health/service/$")).isEmpty();
        assertRefused("agent/service/deregister/$", "", 404, "Unknown service ID");
    }

    @Test
    void reportsDecideTheHealthAndOutlastARegistration() {
        register("'Name':'$','Check':{'TTL':'1h'}");
        assertThat(ask("agent/health/service/id/$").statusCode()).isEqualTo(503);

        put("agent/check/warn/service:$?note=slow", "");
        assertThat(each("health/checks/$", "/Output")).containsExactly("slow");
        assertThat(ask("agent/health/service/name/$").statusCode()).isEqualTo(429);
        assertThat(answer("health/service/$?passing")).isEmpty();

        put("agent/check/update/service:$", "{'Status':'passing','Output':'" + "x".repeat(9000) + "'}");
        register("'Name':'$','Port':81,'Check':{'TTL':'1h'}");
        assertThat(each("health/service/$?passing", "/Service/Port")).containsExactly("81");
        assertRefused("agent/check/pass/$", "", 404, "Unknown check ID");
    }

    @Test
    void membersJudgeChecksWithinTheirAddressPolicy() {
        register("'Name':'$','Checks':[{'TTL':'1s'},{'TCP':'localhost:" + port() + "','Interval':'1s'}]");
        put("agent/check/pass/service:$:1", "");

        assertRefused("agent/check/pass/service:$:2", "", 500, "does not have associated TTL");
        await("the member judges both").atMost(PATIENCE)
                .untilAsserted(() -> assertThat(each("health/checks/$", "/Output"))
                        .containsExactly("no report came in time", "checks may not call 127.0.0.1"));
    }

    @Test
    void otherChecksStayUnlessTheyAreReplaced() {
        register("'Name':'$','Check':{'TTL':'1h'}");
        put("agent/check/register", "{'Name':'$ / disk','ServiceID':'$','TTL':'1h'}");
        put("agent/check/pass/$ / disk", "");

        register("'Name':'$'");
        assertThat(each("health/checks/$", "/Status")).containsExactly("critical", "passing");

        put("agent/check/deregister/service:$", "");
        assertThat(each("agent/checks?filter=ServiceID==$", "/CheckID")).containsExactly("$ / disk");

        put("agent/service/register?replace-existing-checks", "{'Name':'$'}");
        assertThat(answer("health/checks/$")).isEmpty();
    }

    @Test
    void maintenanceOutlastsARegistration() {
        register("'Name':'$'");
        put("agent/service/maintenance/$?enable=true&reason=patch", "");
        register("'Name':'$','Port':81");

        assertThat(each("health/checks/$", "/Name")).containsExactly("Service Maintenance Mode");
        assertThat(ask("agent/health/service/id/$?format=text").body()).isEqualTo("maintenance");
        assertThat(api("GET", INSTANCE, "").required("status").asString()).isEqualToIgnoringCase("out_of_service");
        assertRefused("agent/service/maintenance/$", "", 400, "Missing value for enable");

        put("agent/service/maintenance/$?enable=false", "");
        assertThat(answer("health/service/$?passing")).hasSize(1);
    }

    @Test
    void maintenanceOfANodeHoldsForServicesThatComeLater() {
        String token = tokenForOwnService();
        register("'Name':'$','ID':'$a','Address':'$.test'");
        succeeded(call(token, "PUT", "agent/maintenance?enable=true", ""));
        register("'Name':'$','ID':'$b','Address':'$.test'");

        assertThat(answer("health/service/$?passing")).isEmpty();
        assertThat(each("health/node/$.test", "/CheckID")).containsExactly("serfHealth", "_node_maintenance");

        succeeded(call(token, "PUT", "agent/maintenance?enable=false", ""));
        assertThat(answer("health/service/$?passing")).hasSize(2);
    }

    @Test
    void aServiceTakesOnNoMaintenanceThatItsCallerCannotEnd() {
        String token = tokenFor("$other", "{'role':'reader','kind':'services','name':'$'},");
        register("'Name':'$','Address':'$.test'");
        succeeded(call(tokenForOwnService(), "PUT", "agent/maintenance?enable=true", ""));

        succeeded(call(token, "PUT", "agent/service/register", "{'Name':'$other','Address':'$.test'}"));

        assertThat(answer("health/service/$?passing")).isEmpty();
        assertThat(answer("health/service/$other?passing")).hasSize(1);
    }

    @Test
    void aCriticalServiceIsRegisteredAnewThoughNothingHasChanged() {
        register("'Name':'$','Check':{'TTL':'1h'}");
        JsonNode first = api("GET", INSTANCE, "").required("registeredAt");

        await("the clock goes on").atMost(PATIENCE).untilAsserted(() -> {
            register("'Name':'$','Check':{'TTL':'1h'}");
            assertThat(api("GET", INSTANCE, "").required("registeredAt")).isNotEqualTo(first);
        });
    }

    @Test
    void reportsGoToAServiceThatIsBackAtAnEarlierAddress() {
        for (String host : List.of("first", "second", "first")) {
            register("'Name':'$','Address':'" + host + ".test','Check':{'TTL':'1h','Status':'passing'}");
        }

        put("agent/check/fail/service:$", "");

        assertThat(each("health/service/$?passing", "/Node/Node")).containsExactly("second.test");
    }

    @Test
    void anotherNameForAnIdReplacesTheService() {
        register("'Name':'$ old','ID':'$'");
        assertThat(each("catalog/service/$ old", "/ServiceName")).containsExactly("$ old");

        register("'Name':'$','ID':'$'");

        assertThat(answer("catalog/services").propertyNames()).contains(name).doesNotContain(name + " old");
    }

    @Test
    void ofEqualIdsBehindOneAddressNoLivingOneIsRemovedByChance() {
        register("'Name':'$','Address':'127.0.0.2'");
        register("'Name':'$','Address':'127.0.0.3'");

        assertRefused("agent/service/deregister/$", "", 409, "127-0-0-2 and 127-0-0-3");
        assertThat(answer("health/service/$")).hasSize(2);
    }

    @Test
    void aContainerIsNotHinderedByTheDeadOneThatHadItsAddress() {
        register("'Name':'$','Address':'old.test','Check':{'TTL':'1h'}");
        register("'Name':'$','Address':'young.test','Check':{'TTL':'1h'}");

        put("agent/check/pass/service:$", "");
        assertThat(each("health/service/$?passing", "/Node/Node")).containsExactly("young.test");

        put("agent/service/deregister/$", "");
        assertThat(each("health/service/$", "/Node/Node")).containsExactly("old.test");
    }

    @Test
    void otherAddressesAreOtherAgentsUnlessOneIsShared() {
        register("'Name':'$','Address':'127.0.0.2'");
        register("'Name':'$','ID':'$direct'");
        OperatorWarnings troubles = new OperatorWarnings(new SimpleMeterRegistry());
        Caller elsewhere = caller("admin", "127.0.0.9");
        RegistrySnapshot seen = snapshot(elsewhere);
        String alias = DeclaredService.idAlias(name);

        assertThat(new Agents(false, troubles).only(seen, elsewhere, alias)).isEmpty();
        assertThat(new Agents(false, troubles).services(seen, elsewhere)).isEmpty();
        assertThat(new Agents(false, troubles).only(seen, caller("eve", "127.0.0.2"), alias)).isPresent();
        assertThat(new Agents(true, troubles).only(seen, elsewhere, alias)).isPresent();
        assertThat(new Agents(false, troubles).registeredElsewhere(seen, elsewhere, alias)).isPresent();
        assertThat(new Agents(false, troubles).registeredElsewhere(seen, elsewhere, alias + "direct")).isEmpty();
        assertThat(new Agents(false, troubles).registeredElsewhere(seen, caller("eve", "127.0.0.9"), alias)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {                                                       | Request decode failed
            {'ID':'$'}                                              | Missing service name
            {'Name':'$','Address':'0.0.0.0'}                        | Invalid service address
            {'Name':'$','Prot':80}                                  | did you mean Port
            {'Name':'$','Check':{'TTL':'1s','Stauts':'passing'}}    | did you mean Status
            {'Name':'$','Check':{'URL':'http://localhost/'}}        | URL
            {'Name':'$','Port':70000}                               | 0 to 65535
            {'Name':'$','Weights':{'Passing':0}}                    | 1 to 65535
            {'Name':'$','Kind':'connect-proxy'}                     | no service mesh
            {'Name':'$','Check':{'TCP':'localhost:1'}}              | Interval must be > 0
            {'Name':'$','Check':{'TTL':'1s','Status':'fine'}}       | passing, warning or critical
            {'Name':'$','Check':{'Args':['true'],'Interval':'1s'}}  | Scripts are disabled
            """)
    void refusesAndCountsWrongRegistrations(String body, String words) {
        Counter refused = meters.get("roster.consul.troubles").tag("kind", "refused_registration").counter();
        double before = refused.count();

        assertRefused("agent/service/register", body, 400, words);

        assertThat(refused.count()).isGreaterThan(before);
        assertThat(answer("health/service/$")).isEmpty();
    }

    @Test
    void aTokenReachesOnlyItsOwnServices() {
        String token = tokenForOwnService();
        register("'Name':'$other'");
        assertThat(answer("health/service/$other")).hasSize(1);

        succeeded(call(token, "PUT", "agent/service/register", "{'Name':'$'}"));

        assertThat(call(token, "PUT", "agent/service/register", "{'Name':'$other'}").statusCode()).isEqualTo(403);
        assertThat(call(token, "PUT", "agent/service/deregister/$other", "").statusCode()).isEqualTo(404);
        assertThat(succeeded(call(token, "GET", "health/service/$other", ""))).isEmpty();
        assertThat(succeeded(call(token, "GET", "catalog/services", "")).propertyNames()).containsExactly(name);
    }

    @Test
    void withoutATokenSpringsProbesSucceedAndShowNothing() {
        register("'Name':'$','Check':{'TTL':'1h'}");

        for (String path : List.of("catalog/services", "catalog/service/$", "catalog/nodes", "health/checks/$",
                "agent/services")) {
            assertThat(succeeded(call("", "GET", path, ""))).as(path).isEmpty();
        }
        for (String path : List.of("health/service/$", "catalog/services?index=1", "agent/members")) {
            assertThat(call("", "GET", path, "").statusCode()).as(path).isEqualTo(403);
        }
        assertThat(call("", "PUT", "agent/check/pass/service:$", "").statusCode()).isEqualTo(403);
        assertThat(answer("status/peers")).containsExactly(succeeded(call("", "GET", "status/leader", "")));
    }

    @Test
    void tellsOfItselfAndOfWhatItDoesNotDo() {
        assertThat(answer("agent/self").at("/Config/NodeName").asString()).isEqualTo("127-0-0-1");
        assertThat(each("agent/members", "/Status")).containsExactly("1");
        assertThat(each("catalog/datacenters", "")).containsExactly("dc1");
        assertThat(answer("acl/token/self").required("Description").asString()).isEqualTo("admin");
        assertRefused("acl/policy", "{}", 501, "Roster's own");
    }

    @Test
    void otherUnknownKeysAreAcceptedAndCounted() {
        Counter unknown = meters.get("roster.consul.troubles").tag("kind", "unknown_key").counter();
        double before = unknown.count();

        register(
                "'Name':'$','Host':'a','IP':'b','Tags':['a'],'Tag':'a','Weight':0,'Check':{'TTL':'1h','Colour':'red'}");

        assertThat(unknown.count()).isGreaterThan(before);
        assertThat(answer("health/checks/$")).hasSize(1);
    }

    @Test
    void twoHostsRegisterTheSameIdAndAddress() {
        String service = "{'Name':'$','Address':'127.0.0.21','Check':{'TTL':'1h'}}";
        for (String host : List.of("127.0.0.20", "127.0.0.21", "127.0.0.20", "127.0.0.21")) {
            from(host, "PUT", "agent/service/register", service);
            from(host, "PUT", "agent/check/pass/service:$", "");
        }
        assertThat(answer("health/service/$?passing")).hasSize(2);

        from("127.0.0.20", "PUT", "agent/service/deregister/$", "");
        from("127.0.0.21", "PUT", "agent/service/register", service);
        assertThat(each("health/service/$", "/Node/Node")).containsExactly("127-0-0-21-from-127-0-0-21");

        put("catalog/deregister", "{'Node':'127-0-0-21-from-127-0-0-21'}");
        assertThat(answer("health/service/$")).isEmpty();
    }

    @Test
    void aHostThatReturnsWithAnotherIpAddressReplacesItsEntry() {
        for (String host : List.of("127.0.0.22", "127.0.0.23")) {
            from(host, "PUT", "agent/service/register", "{'Name':'$','Address':'pod-0.test','Port':80}");
        }

        assertThat(each("health/service/$", "/Node/Node")).containsExactly("pod-0.test");
    }

    @Test
    void theCatalogAcceptsKeysThatLookMisspelt() {
        put("catalog/register", "{'Node':'$','Address':'127.0.0.1','Service':{'Service':'$','Weight':3}}");

        assertThat(answer("health/service/$")).hasSize(1);
    }

    @Test
    void aNomadClientIsNotShownTheServicesOfAnotherUser() {
        register("'Name':'$','ID':'_nomad-task-$'");
        register("'Name':'$'");
        Caller other = caller("nomad-2", "127.0.0.1");

        assertThat(answer("agent/services").propertyNames()).contains("_nomad-task-" + name);
        assertThat(new Agents(false, new OperatorWarnings(new SimpleMeterRegistry())).services(snapshot(other), other))
                .map(instance -> ForeignRegistration.of(instance).id()).contains(name)
                .doesNotContain("_nomad-task-" + name);
    }

    @Test
    void anInvalidHostNameIsReachedAtTheAddressOfItsClient() {
        register("'Name':'$','Address':'Büro-PC','Port':80");
        put("agent/service/maintenance/$?enable=true", "");

        assertThat(each("health/service/$", "/Service/Address")).containsExactly("Büro-PC");
        assertThat(snapshot(caller("admin", "127.0.0.1")).find(name).orElseThrow().instances())
                .map(instance -> instance.registration().endpoint().host()).containsExactly("127.0.0.1");
    }

    @Test
    void debugConfigHasWhatNomadReads() {
        JsonNode config = answer("agent/self").required("DebugConfig");

        assertThat(config.required("HTTPPort").asInt()).isEqualTo(port(Protocol.CONSUL));
        assertThat(config.required("DNSPort").asInt()).isEqualTo(port(Protocol.DNS));
        assertThat(config.required("GRPCPort").asInt()).isEqualTo(-1);
        assertThat(config.required("ConnectEnabled").asBoolean()).isFalse();
        assertThat(config.required("DNSAddrs").isArray()).isTrue();
    }

    private String tokenForOwnService() {
        return tokenFor("$", "");
    }

    private String tokenFor(String service, String otherGrants) {
        return api("POST", "tokens",
                """
                {'description':'$','role':'application','ttl':'PT10M',
                 'grants':[{'namespace':'default','grants':[%s{'role':'application','kind':'services','name':'%s'}]}]}"""
                        .formatted(otherGrants, service))
                .required("secret").asString();
    }
}
