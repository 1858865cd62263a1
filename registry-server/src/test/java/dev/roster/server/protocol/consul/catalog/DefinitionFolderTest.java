package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
            b.json | {'service':                                         | decode failed
            b.json | ""                                                  | expected JSON
            b.hcl  | service {}                                          | expected JSON
            b.json | {'service':{'name':'$b'}}                           | set Address
            b.json | {'service':{'name':'$','address':'new.test'}}       | defined twice
            b.json | {'check':{'name':'c','service_id':'x','ttl':'1s'}}  | there are 0
            """)
    void aBrokenFileIsNamedAndChangesNothing(String file, String content, String words) throws IOException {
        DefinitionFolder definitions = consul.definitions(folder);
        write("a.json", "{'service':{'name':'$','address':'old.test'}}");
        definitions.apply();
        write("a.json", "{'service':{'name':'$','address':'new.test'}}");
        write(file, content);

        definitions.apply();
        consul.definitions(folder.resolve("missing")).apply();

        assertThatThrownBy(definitions::verify).hasMessageContainingAll(file, words);
        assertThat(each("catalog/service/$", "/ServiceAddress")).containsExactly("old.test");
    }
}
