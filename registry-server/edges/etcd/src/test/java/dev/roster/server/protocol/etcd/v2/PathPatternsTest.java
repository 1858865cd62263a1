package dev.roster.server.protocol.etcd.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.protocol.etcd.EtcdRoles.Permission;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class PathPatternsTest {

    @ParameterizedTest
    @CsvSource({"/a, /a*", "/a/b*, /a*", "/a*, /b", "/*, *"})
    void neverWidensWritingToReading(String read, String write) {
        assertThatThrownBy(patterns(read, write)::toPermissions).hasMessageContaining("includes read permission");
    }

    @Test
    void letsAPartOfWhatIsReadBeWritten() {
        assertThat(patterns("/*", "/a/*").toPermissions())
                .containsExactly(new Permission(KeyRange.prefix("/"), false),
                        new Permission(KeyRange.prefix("/a/"), true));
    }

    private static PathPatterns patterns(String read, String write) {
        return PathPatterns.parse(
                JsonMapper.shared().valueToTree(Map.of("kv", Map.of("read", List.of(read), "write", List.of(write)))));
    }
}
