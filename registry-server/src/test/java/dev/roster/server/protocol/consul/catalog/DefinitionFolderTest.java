package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
