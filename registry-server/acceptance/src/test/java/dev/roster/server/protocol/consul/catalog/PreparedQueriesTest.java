package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RemoteInstances;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class PreparedQueriesTest extends CatalogServerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Tags':[]                     | $a $b
            'OnlyPassing':true            | $a
            'Tags':['V1','!canary']       | $a
            'ServiceMeta':{'rack':'7'}    | $b
            'IgnoreCheckIDs':['$broken']  | $a $b $c
            """)
    void selectsInstances(String fields, String ids) {
        register("'Name':'$','ID':'$a','Tags':['v1']");
        register("'Name':'$','ID':'$b','Tags':['v1','canary'],'Meta':{'rack':'7'},"
                + "'Check':{'TTL':'1h','Status':'warning'}");
        register("'Name':'$','ID':'$c','Check':{'CheckID':'$broken','TTL':'1h'}");

        create("'Name':'$','Service':{'Service':'$'," + fields + "}");

        assertThat(found("$/execute")).containsExactlyInAnyOrder(ids.split(" "));
        assertThat(found("$/execute?limit=1")).hasSize(1);
    }

    @Test
    void isReadChangedAndDeleted() {
        register("'Name':'$'");
        String id = create("'Name':'$','Token':'secret','Service':{'Service':'$old'}");
        assertThat(ask("query").body()).contains(id).doesNotContain("secret");
        assertThat(call(adminToken(), "POST", "query", "{'Name':'$','Service':{'Service':'x'}}").body())
                .contains("no other query");

        put("query/" + id, answer("query/" + id).required(0).toString().replace(name + "old", name));
        assertThat(found(id + "/execute")).containsExactly("$");

        succeeded(call(adminToken(), "DELETE", "query/" + id, ""));
        assertThat(ask("query/$/execute").statusCode()).isEqualTo(404);
        assertRefused("query/" + id, "{'Name':'$','Service':{'Service':'$'}}", 404, "not found");
    }

    @Test
    void theLongestTemplateServesHttpAndDns() throws IOException {
        register("'Name':'$','Tags':['blue'],'Address':'127.0.0.5'");
        create("'Name':'$','Template':{'Type':'name_prefix_match'},'Service':{'Service':'${name.suffix}'}");
        create("'Name':'$-geo','DNS':{'TTL':'7s'},'Service':{'Service':'${match(1)}','Tags':['${match(2)}']},"
                + "'Template':{'Type':'name_prefix_match','Regexp':'(.*)-geo-?(.*)','RemoveEmptyTags':true}");
        SimpleResolver dns = new SimpleResolver(new InetSocketAddress("127.0.0.1", port(Protocol.DNS)));
        Name asked = Name.fromString(name + "-geo-blue.query.consul.");

        assertThat(answer("query/$db/explain").at("/Query/Service/Service").asString()).isEqualTo("db");
        assertThat(found("$-geo/execute")).containsExactly("$");
        assertThat(found("$-geo-green/execute")).isEmpty();
        assertThat(dns.send(Message.newQuery(Record.newRecord(asked, Type.A, DClass.IN))).getSection(Section.ANSWER))
                .map(one -> one.getTTL() + " " + one.rdataToString()).containsExactly("7 127.0.0.5");
    }

    @Test
    void endsWithItsSession() {
        String session = succeeded(call(adminToken(), "PUT", "session/create", "")).required("ID").asString();
        String id = create("'Session':'" + session + "','Service':{'Service':'$'}");
        assertThat(found(id + "/execute")).isEmpty();

        put("session/destroy/" + session, "");

        assertThat(ask("query/" + id + "/execute").statusCode()).isEqualTo(404);
        assertThat(ask("query").body()).doesNotContain(id);
    }

    @Test
    void givesNoMoreRightsThanTheCallerHas() {
        register("'Name':'$'");
        String id = create("'Name':'$','Service':{'Service':'$'}");
        String token = tokenOn("services", "$mine");
        String mine = "{'Name':'$mine','Service':{'Service':'$'}";

        assertThat(List.of(call(token, "PUT", "query/" + id, mine + "}"), call(token, "DELETE", "query/" + id, ""),
                call(token, "GET", "query/$/explain", ""), call("", "GET", "query/$/execute", ""),
                call(token, "POST", "query", mine + ",'Template':{'Type':'name_prefix_match'}}")))
                .map(HttpResponse::statusCode).containsOnly(403);
        succeeded(call(token, "POST", "query", mine + "}"));
        assertThat(succeeded(call(token, "GET", "query", ""))).hasSize(1);
        assertThat(succeeded(call(token, "GET", "query/$mine/execute", "")).required("Nodes")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Service':{}                                                         | name of a service
            'Service':{'Service':'a','Tgas':['b']}                               | did you mean Tags
            'Service':{'Service':'a','Failover':{'NearestN':-1}}                 | NearestN
            'Service':{'Service':'a','Connect':true}                             | service mesh
            'Service':{'Service':'a'},'DNS':{'TTL':'soon'}                       | TTL
            'Service':{'Service':'a'},'Session':'gone'                           | Session
            'Service':{'Service':'${x}'},'Template':{'Type':'name_prefix_match'} | name.full
            """)
    void rejectsWrongDefinitions(String fields, String words) {
        HttpResponse<String> response = call(adminToken(), "POST", "query", "{'Name':'$'," + fields + "}");

        assertThat(response.body()).contains(words);
        assertThat(response.statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            here  | 'NearestN':3                             | dc1 0 1
            there | 'NearestN':0                             | dc1 0 0
            there | 'NearestN':1                             | empty 1 0
            there | 'NearestN':3                             | west 2 1
            there | 'Datacenters':['unknown','cut','west']   | west 1 1
            there | 'Targets':[{'Peer':'cut'}]               | cut 1 1
            """)
    void failsOverInOrderWhenNothingMatchesHere(String tag, String failover, String expected) {
        register("'Name':'$','Tags':['here']");
        register("'Name':'$remote','Tags':['here','there']");
        Caller admin = caller("admin", "127.0.0.1");
        QueryRunner runner = new QueryRunner(NAMESPACE, "dc1",
                new GivenCopies(snapshot(admin).find(name + "remote").orElseThrow().instances()));
        var selection = PreparedQuery
                .read(Fields.parseFile(
                        expand("{'Service':{'Service':'$','Tags':['" + tag + "'],'Failover':{" + failover + "}}}")))
                .service();

        QueryRunner.Result result = runner.run(admin, snapshot(admin), selection);

        assertThat(result.datacenter() + " " + result.failovers() + " " + result.instances().size())
                .isEqualTo(expected);
        Caller stranger = new Caller("eve", Role.NONE, Caller.Means.NONE, "127.0.0.1", null);
        assertThat(runner.run(stranger, snapshot(stranger), selection).instances()).isEmpty();
    }

    /** Unlike real links, it has the same instances for every service, and they never change. */
    private record GivenCopies(List<RegisteredInstance> given) implements RemoteInstances {
        @Override
        public List<String> datacenters(NamespaceName namespace) {
            return List.of("empty", "west", "cut");
        }

        @Override
        public boolean isBroken(String datacenter) {
            return datacenter.equals("cut");
        }

        @Override
        public long version(String datacenter) {
            return 1;
        }

        @Override
        public List<RegisteredInstance> instances(String datacenter, ServiceKey service) {
            return datacenter.equals("empty") ? List.of() : given;
        }
    }

    private String create(String fields) {
        return succeeded(call(adminToken(), "POST", "query", "{" + fields + "}")).required("ID").asString();
    }

    private List<String> found(String path) {
        return answer("query/" + path).required("Nodes").valueStream()
                .map(node -> node.at("/Service/ID").asString().replace(name, "$")).toList();
    }
}
