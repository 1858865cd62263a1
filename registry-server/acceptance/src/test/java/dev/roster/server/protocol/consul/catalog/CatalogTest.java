package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.protocol.consul.ConsulError;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class CatalogTest extends CatalogServerTest {
    private static final String INSTANCES = "namespaces/default/services/$/instances/";

    @Autowired
    private NodeChecks nodeChecks;

    private void onNode(String fields) {
        put("catalog/register", "{'Node':'$db','Address':'db.test'," + fields + "}");
    }

    @Test
    void showsInstancesOfRostersOwnClients() {
        api("PUT", INSTANCES + "a", "{'host':'127.0.0.5','port':443,'secure':true,'zone':'east','ttl':'PT1H'}");

        assertThat(answer("health/service/$?passing").at("/0/Service/Meta"))
                .isEqualTo(tree("{'secure':'true','zone':'east'}"));
        assertThat(answer("catalog/node/127-0-0-5").required("Services").propertyNames()).contains("a");

        api("PUT", INSTANCES + "a/override", "{'status':'draining'}");
        assertThat(each("health/state/critical?filter=ServiceName==$", "/Output"))
                .containsExactly("draining (overridden)");
        assertThat(answer("health/service/$?passing")).isEmpty();

        api("PUT", INSTANCES + "a/override", "{'weight':0}");
        assertThat(each("health/checks/$", "/Output")).containsExactly("its weight is 0");
        assertThat(answer("health/service/$?passing")).isEmpty();
    }

    @Test
    void anOperatorsWordCountsOverChecks() {
        register("'Name':'$','Check':{'TTL':'1h'}");

        api("PUT", INSTANCES + "$:127-0-0-1/override", "{'status':'up'}");

        assertThat(each("health/service/$?passing", "/Checks/1/Status")).containsExactly("passing");
    }

    @Test
    void choosesByTagsNodeAndFilter() {
        register("'Name':'$','ID':'$a','Tags':['v1','Blue'],'Meta':{'k':'1'}");
        onNode("'NodeMeta':{'rack':'$'},'Service':{'Service':'$','ID':'$b','Tags':['v1']}");

        assertThat(answer("health/service/" + name.toUpperCase(Locale.ROOT) + "?tag=v1")).hasSize(2);
        assertThat(each("catalog/service/$?tag=v1&tag=blue", "/ServiceID")).containsExactly("$a");
        assertThat(each("health/service/$?filter=Service.Meta.k != 1", "/Service/ID")).containsExactly("$b");
        assertThat(each("catalog/nodes?node-meta=rack:$", "/Node")).containsExactly("$db");
        assertThat(answer("catalog/services?filter=Node==$db")).isEqualTo(tree("{'$':['v1']}"));
        assertThat(ask("health/service/$none?index=999999999&filter=Port==1").statusCode()).isEqualTo(400);
    }

    @Test
    void whatIsSaidOfANodeHoldsForAllItsServices() {
        onNode("'Service':{'Service':'$','ID':'a'},'Check':{'Name':'disk'}");
        onNode("'Service':{'Service':'$','ID':'b','Address':'own.test'}");
        assertThat(answer("health/service/$?passing")).isEmpty();
        assertThat(nodeChecks.isHealthy(name + "db", "disk")).isFalse();

        put("catalog/register", "{'Node':'$db','Address':'new.test','Check':{'Name':'disk','Status':'passing'}}");
        assertThat(each("health/service/$?passing", "/Service/Address")).containsExactly("new.test", "own.test");
        assertThat(nodeChecks.isHealthy(name + "db", "disk")).isTrue();
        assertThat(nodeChecks.isHealthy("another", "disk")).isFalse();

        onNode("'SkipNodeUpdate':true,'Check':{'Name':'load','ServiceID':'b'}");
        assertThat(each("health/service/$?passing", "/Node/Address")).containsExactly("new.test");
    }

    @Test
    void deregistersACheckAServiceOrANode() {
        onNode("'Service':{'Service':'$','ID':'a'},'Check':{'Name':'disk'}");
        onNode("'Service':{'Service':'$','ID':'b'}");

        put("catalog/deregister", "{'Node':'$db','CheckID':'disk'}");
        put("catalog/deregister", "{'Node':'$db','ServiceID':'a'}");
        assertThat(each("health/service/$?passing", "/Service/ID")).containsExactly("b");
        assertThat(answer("catalog/node-services/$db").required("Services")).hasSize(1);

        put("catalog/deregister", "{'Node':'$db'}");
        put("catalog/deregister", "{'Node':'$db'}");
        assertThat(ask("catalog/node/$db").body()).isEqualTo("null");
    }

    @Test
    void refusesWhatItCannotKeep() {
        assertRefused("catalog/register", "{'Address':'db.test'}", 400, "Must provide node");
        assertRefused("catalog/register", "{'Node':'$'}", 400, "Must provide address");
        assertRefused("catalog/register", "{'Node':'$','Datacenter':'far'}", 500, "No path to datacenter");
        assertRefused("catalog/register", "{'Node':'$','Address':'db.test'}", 400, "no node without services");
        assertRefused("catalog/register",
                "{'Node':'$','Address':'db.test','Service':{'Service':'$'},'Check':{'Name':'c','ServiceID':'x'}}", 400,
                "a service of this node");

        assertThat(answer("catalog/service/$")).isEmpty();
    }

    @Test
    void anAnswerHasALimit() {
        Iterator<String> endless = Stream.iterate("x".repeat(65_536), same -> same).iterator();

        assertThatThrownBy(() -> Wire.reply(endless)).isInstanceOf(ConsulError.class).hasMessageContaining("32 MiB");
    }
}
