package dev.roster.server.store.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.roster.server.store.raft.MemberAddress;
import io.atomix.cluster.Member;
import io.atomix.utils.net.Address;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which peer may answer at the address of {@code b}. */
class PeerVerifierTest {

    private static final UUID OURS = new UUID(1, 2);
    private static final UUID THEIRS = new UUID(3, 4);
    private static final MemberAddress A = MemberAddress.valueOf("a=a.prod:7401");
    private static final MemberAddress B = MemberAddress.valueOf("b=b.prod:7401");
    private static final Address DIALED = Address.from(B.host(), B.port());

    private long now;
    private final PeerVerifier verifier = new PeerVerifier(A, List.of(A, B), () -> now);

    @Test
    void acceptsTheExpectedMemberWhateverItsCluster() {
        assertThat(mismatch("b=b.prod:7401", OURS)).as("this member may inquire").isEmpty();
        verifier.useCluster(() -> OURS);

        assertThat(mismatch("b=B.prod:7401", null)).isEmpty();
        assertThat(mismatch("b=b.prod:7401", THEIRS)).as("OutsiderWatch has to find out").isEmpty();
    }

    @Test
    void rejectsAnotherMemberOfTheSameCluster() {
        verifier.useCluster(() -> OURS);

        assertThat(mismatch("c=c.prod:7401", OURS)).hasValue("c=c.prod:7401 answers there, expected b");
    }

    @Test
    void rejectsANamesakeOfAnotherClusterButAcceptsAnAlias() {
        verifier.useCluster(() -> OURS);

        assertThat(mismatch("b=b.test:7401", THEIRS)).get().asString().contains("of another cluster");
        assertThat(mismatch("b=b.test:7401", OURS)).isEmpty();
    }

    @Test
    void comparesNamesWhileAClusterIdIsMissing() {
        assertThat(mismatch("b=b.test:7401", THEIRS)).get().asString().contains("roster.cluster.members");
        assertThat(mismatch("b=10.0.0.2:7401", THEIRS)).isEmpty();
    }

    @Test
    void aMemberWithoutDataAcceptsAnAliasThatCannotBeAStaleName() {
        assertThat(mismatch("b=b.prod.example:7401", OURS)).as("a short name").isEmpty();
        assertThat(mismatch("b=node-7.example:7401", OURS)).isPresent();

        now += PeerVerifier.STALE_NAME.toNanos();

        assertThat(mismatch("b=node-7.example:7401", OURS)).isEmpty();
        assertThat(mismatch("b=b.test:7401", THEIRS)).isPresent();
    }

    @Test
    void advertisedAddressesTakePrecedenceOverConfiguredOnes() {
        verifier.useMembers(() -> List.of(Member.member("c", "b.prod:7401")));

        assertThat(mismatch("c=b.prod:7401", OURS)).isEmpty();
        assertThat(mismatch("b=b.prod:7401", OURS)).isPresent();
    }

    @Test
    void rejectsEitherOfTwoMembersThatAreListedAtOneAddress() {
        verifier.useMembers(() -> List.of(Member.member("b", "b.prod:7401"), Member.member("c", "b.prod:7401")));

        assertThat(mismatch("b=b.prod:7401", OURS)).isPresent();
    }

    @Test
    void anIdentityKeepsItsFormatAndMayGrow() {
        MemberIdentity identity = new MemberIdentity(MemberAddress.valueOf("a=h:65535"), OURS);
        byte[] bytes = identity.encode();

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("01" + "000161" + "000168" + "ffff" + "01" + "0000000000000001" + "0000000000000002");
        assertThat(MemberIdentity.decode(Arrays.copyOf(bytes, bytes.length + 3))).isEqualTo(identity);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MemberIdentity.decode(Arrays.copyOf(bytes, bytes.length - 1)));
    }

    private Optional<String> mismatch(String peer, @Nullable UUID cluster) {
        return verifier.mismatch(DIALED, new MemberIdentity(MemberAddress.valueOf(peer), cluster));
    }
}
