package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.consensus.PersistentState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedMemberListTest {

    /** A list of three members, in which a reference points to nothing. */
    private static final String DAMAGED = "010000004aec0401001f0103e80401a3dbbe34e9040103016db3010401c3c9d8d906ffd6dc20e804"
            + "018bd1c1f70ce9045603016db20708e80401b19fd1ea08e9040103016db1070800f8e7fcb7d968000000000000"
            + "00000000000000000000000000000000000000000000000000000000000000000000000000000000000000";

    @Test
    void namesTheFile(@TempDir Path directory) throws IOException {
        Files.write(directory.resolve("roster.conf"), HexFormat.of().parseHex(DAMAGED));

        assertThatThrownBy(() -> PersistentState.listedMembers(RaftNode.storage(directory)))
                .isInstanceOf(MemberStartException.class)
                .hasMessageContaining("roster.conf, which holds the list of members, is damaged");
    }
}
