package dev.roster.server.store.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerStatusTest {

    @ParameterizedTest
    @EnumSource
    void isReadAsItWasWritten(PeerStatus.Role role) {
        PeerStatus status = new PeerStatus(true, UUID.randomUUID(), UUID.randomUUID(), 4711, role);

        assertThat(PeerStatus.decode(status.encode())).isEqualTo(status);
    }

    @Test
    void mayBeOfNoCluster() {
        PeerStatus status = new PeerStatus(false, UUID.randomUUID(), null, 0, PeerStatus.Role.UNKNOWN);

        assertThat(PeerStatus.decode(status.encode())).isEqualTo(status);
    }

    @Test
    void refusesAnythingElse() {
        byte[] said = new PeerStatus(true, UUID.randomUUID(), null, 1, PeerStatus.Role.VOTER).encode();
        said[0] = 9;

        assertThatIllegalArgumentException().isThrownBy(() -> PeerStatus.decode(said));
        assertThatIllegalArgumentException().isThrownBy(() -> PeerStatus.decode(new byte[0]));
        said[0] = 1;
        said[said.length - 1] = 7;
        assertThatIllegalArgumentException().isThrownBy(() -> PeerStatus.decode(said));
    }
}
