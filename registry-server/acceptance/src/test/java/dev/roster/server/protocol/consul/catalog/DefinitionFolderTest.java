package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Role;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

class DefinitionFolderTest extends CatalogServerTest {
    @Autowired
    private ConsulCatalog consul;

    @TempDir
    private Path folder;

    private void write(String file, String json) throws IOException {
        Files.writeString(folder.resolve(file), expand(json));
    }

    @Test
    void theRegistryFollowsTheFilesAndKeepsWhatClientsRegistered() throws IOException {
        register("'Name':'$','ID':'$client'");
        write("a.json", "{'check':{'name':'$alive','service_id':'$b','ttl':'1h'}}");
        write("b.json", "{'services':[{'name':'$','id':'$b','address':'127.0.0.1'}]}");
        write("d.json", "{'service':{'name':'$','id':'$d','address':'db.test'}}");
        write("notes.txt", "not read");
        consul.definitions(folder).apply();
        put("agent/check/pass/$alive", "");
        JsonNode before = answer("health/service/$?passing");

        consul.definitions(folder).apply();
        assertThat(answer("health/service/$")).hasSize(3).isEqualTo(before);

        Files.delete(folder.resolve("d.json"));
        consul.definitions(folder).apply();
        assertThat(each("catalog/service/$", "/ServiceID")).containsExactly("$b", "$client");
    }

    @Test
    void aRefusedServiceHoldsUpNoOtherChange(@Autowired Quotas quotas) throws IOException {
        Caller admin = new Caller("admin", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
        write("b.json", "{'services':[{'name':'$','address':'kept.test','port':1},{'name':'$','address':'old.test'}]}");
        consul.definitions(folder).apply();
        write("a.json", "{'service':{'name':'$','address':'refused.test'}}");
        write("b.json", "{'service':{'name':'$','address':'kept.test','port':2}}");
        NamespaceQuota before = quotas.of(NAMESPACE);
        NamespaceQuota full = new NamespaceQuota(1, before.items(), before.streams(), before.requests());

        var _ = AuditContext.outside(() -> quotas.set(admin, NAMESPACE, full));
        try {
            consul.definitions(folder).apply();
        } finally {
            var _ = AuditContext.outside(() -> quotas.set(admin, NAMESPACE, before));
        }

        assertThat(each("catalog/service/$", "/ServicePort")).containsExactly("2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'service':                                                  | cut off
            ""                                                           | empty
            {'service':{'name':'$',}}                                    | trailing comma
            {/* old */}                                                  | line 1, column 2: a comment
            {'service':{},'service':{}}                                  | each key once
            {'service':{'port':1,'Port':2}}                              | each key once
            {'servcie':{'name':'$'}}                                     | 'servcie': did you mean service
            {'svc':{'name':'$'}}                                         | unknown keys [svc]
            {'name':'$','address':'b.test'}                              | top-level key 'name'
            {'service':{'name':'$','prot':1}}                            | 'prot': did you mean Port
            {'service':{'name':'$','chek':{}}}                           | 'chek': did you mean Check
            {'service':{'name':'$','enable-tag-override':true}}          | did you mean EnableTagOverride
            {'service':{'name':'$','address':'b','check':{'url':'x'}}}   | It has [url]
            {'service':{'name':'$','tags':['Büro']}}                     | not UTF-8
            {'service':{'name':'$b'}}                                    | set Address
            {'service':{'name':'$','address':'new.test'}}                | defined twice
            {'check':{'name':'c','service_id':'x','ttl':'1s'}}           | there are 0
            """)
    void aBrokenFileKeepsItsServicesAndStopsNoOther(String content, String words) throws IOException {
        write("a.json", "{'service':{'name':'$','address':'old.test'}}");
        write("b.json", "{'service':{'name':'$','address':'kept.test'}}");
        consul.definitions(folder).apply();
        write("a.json", "{'server':true,'service':{'name':'$','address':'new.test','owner':'x'}}");
        Files.writeString(folder.resolve("b.json"), expand(content), StandardCharsets.ISO_8859_1);
        write("c.hcl", "service {}");
        DefinitionFolder restarted = consul.definitions(folder);

        restarted.apply();
        consul.definitions(folder.resolve("missing")).apply();

        assertThat(restarted.errors()).satisfiesExactly(error -> assertThat(error).contains("b.json", words),
                error -> assertThat(error).contains("c.hcl", "expected JSON"));
        assertThat(each("catalog/service/$", "/ServiceAddress")).containsExactly("kept.test", "new.test");
    }

    @Test
    void aBrokenFileDoesNotStopTheStart(@Autowired ClusterView cluster, @Autowired CatchUp catchUp)
            throws IOException {
        write("a.json", "{");
        var settings = new ConsulProperties(0, "default", "dc1", false, Duration.ZERO, folder, Duration.ZERO);

        assertThat(new ConsulCatalogConfiguration().consulDefinitionJob(consul, settings, cluster, catchUp))
                .isNotNull();
    }

    @Test
    void aBrokenFileKeepsTheChecksThatItGaveToOthers() throws IOException {
        write("a.json", "{'check':{'name':'$alive','service_id':'$','ttl':'1h'}}");
        write("b.json", "{'service':{'name':'$','address':'127.0.0.1','port':1}}");
        consul.definitions(folder).apply();
        write("a.json", "{");
        write("b.json", "{'service':{'name':'$','address':'127.0.0.1','port':2}}");

        consul.definitions(folder).apply();
        consul.definitions(folder).apply();

        assertThat(each("catalog/service/$", "/ServicePort")).containsExactly("2");
        assertThat(each("health/checks/$", "/CheckID")).containsExactly("$alive");
    }

    @Test
    void aCheckWithoutAServiceIsOfTheHostThatTheFilesName() throws IOException {
        write("a.json", "{'check':{'name':'$disk','ttl':'1h'}}");
        write("b.json", "{'service':{'name':'$','address':'127.0.0.41'}}");

        consul.definitions(folder).apply();

        assertThat(each("health/node/127-0-0-41", "/CheckID")).containsExactly("serfHealth", "$disk");
        await().atMost(PATIENCE).until(() -> answer("health/service/$?passing").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesFromWindows(String charset) throws IOException {
        Files.writeString(folder.resolve("A.JSON"),
                expand("\uFEFF{'service':\r\n{'name':'$','address':'127.0.0.1','tags':['Büro']}}\r\n"),
                Charset.forName(charset));

        consul.definitions(folder).apply();

        assertThat(each("catalog/service/$", "/ServiceTags/0")).containsExactly("Büro");
    }

    @Test
    void acceptsWhatConsulAcceptsWithWarnings() throws IOException {
        write("a.json", "{'datacenter':'dc1','service':{'name':'db ','address':'127.0.0.1','port':80.0}}");

        DefinitionSet set = new DefinitionSet(List.of(folder.resolve("a.json")), List.of(),
                new CheckReader(Duration.ZERO, false));

        assertThat(set.services()).map(service -> service.declared().port()).containsExactly(80);
        assertThat(set.warnings()).containsExactly("a.json has unknown keys, which are ignored: [datacenter]",
                "a.json: 'db ' has surrounding spaces or invisible characters");
    }
}
