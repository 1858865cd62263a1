package dev.roster.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EnvironmentTest {
    @Test
    void readsFormatOne() {
        Environment expected = new Environment(new NamespaceName("pr-1"), 2, false, Instant.ofEpochSecond(3),
                Set.of(Environment.Extra.GIT), Instant.ofEpochSecond(1), "ci",
                new Environment.Deleted(Instant.ofEpochSecond(4), "eve", Instant.ofEpochSecond(5),
                        Instant.ofEpochSecond(6)));
        Value sample = Value
                .of(HexFormat.of().parseHex("01010400010600010347495402000102636908000365766501" + "0a000c00"));

        assertThat(Environment.read(
                new KeyValue(Key.of("environments/pr-1"), sample, new Revision(1), new Revision(1), 1, LeaseId.NONE)))
                .isEqualTo(expected);
        assertThat(expected.put().value()).isEqualTo(sample);
    }
}
