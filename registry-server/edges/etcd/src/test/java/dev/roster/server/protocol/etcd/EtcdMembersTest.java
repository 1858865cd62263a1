package dev.roster.server.protocol.etcd;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Members.MemberChangeRefusedException;
import dev.roster.server.fixture.Callers;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.etcd.AdminException.Reason;
import dev.roster.server.protocol.etcd.EtcdMembers.Member;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Of three voters, a leads and c is away; d is a learner that has never started. */
class EtcdMembersTest {
    private static final ClusterState STATE = new ClusterState("one", "a", "a", 1, 1,
            List.of(new ClusterMember("a", "a:7401", true, true, null, null),
                    new ClusterMember("b", "b:7401", true, true, null, null),
                    new ClusterMember("c", "c:7401", true, false, null, null),
                    new ClusterMember("d", null, false, false, null, null)),
            1, true);

    private final FakePeers network = new FakePeers();
    private final ClientUrls urls = start("a", "http://a:2379");
    private final Engine engine = new Engine();
    private final EtcdMembers members = new EtcdMembers(() -> STATE, engine, urls);

    private static final class Engine implements Members {
        private final List<String> changes = new ArrayList<>();
        private boolean busy;

        @Override
        public void add(String member) {
            make("add " + member);
        }

        @Override
        public void promote(String member) {
            make("promote " + member);
        }

        @Override
        public void remove(String member) {
            make("remove " + member);
        }

        @Override
        public void rebuild(String member) {
            throw new AssertionError("etcd has no such call");
        }

        @Override
        public void lead(String member) {
            make("lead " + member);
        }

        private void make(String change) {
            if (busy) {
                throw new MemberChangeRefusedException(MemberChangeRefusedException.Reason.CONFLICT,
                        "another change is in progress");
            }
            changes.add(change);
        }
    }

    @Test
    void idsAreTheSameInEveryRelease() {
        assertThat(Long.toHexString(Ids.member("a")) + " " + Long.toHexString(Ids.cluster(STATE)))
                .isEqualTo("5433ac00fed7d81e 34b666975e6753ce");
    }

    @Test
    void listsTheLastUrlThatEachMemberHasTold() {
        start("c", "http://c:1");
        urls.refresh();
        start("c", "http://c:2379");
        urls.refresh();
        network.silent.add("c");
        urls.refresh();
        start("b", "https://b:2379");

        assertThat(members.list()).isSortedAccordingTo(Comparator.comparingLong(Member::id))
                .contains(new Member(Ids.member("d"), "", List.of(), List.of(), true))
                .flatExtracting(Member::clientUrls)
                .containsExactlyInAnyOrder("http://a:2379", "https://b:2379", "http://c:2379");
        assertThat(members.leader().orElseThrow().peerUrls()).containsExactly("http://a:7401");
    }

    @Test
    void listsAMemberThatServesNoSuchClientsWithoutUrl() {
        network.silent.add("b");

        assertThat(members.list()).hasSize(4).flatExtracting(Member::clientUrls).containsExactly("http://a:2379");
    }

    @Test
    void changesMembersByTheirIds() {
        members.lead(ADMIN, Ids.member("a"));
        members.update(ADMIN, Ids.member("a"), List.of("http://a:7401"));
        members.lead(ADMIN, Ids.member("b"));
        members.promote(ADMIN, Ids.member("d"));
        members.remove(ADMIN, Ids.member("c"));

        assertThat(engine.changes).containsExactly("lead b", "promote d", "remove c");
    }

    @Test
    void refusesForEtcdsReasonsWhereItHasOne() {
        engine.busy = true;

        refuses(() -> members.remove(ADMIN, 1), Reason.MEMBER_NOT_FOUND);
        refuses(() -> members.remove(ADMIN, Ids.member("b")), Reason.MAJORITY_AT_RISK);
        refuses(() -> members.remove(ADMIN, Ids.member("c")), Reason.UNSUPPORTED);
        refuses(() -> members.promote(ADMIN, Ids.member("b")), Reason.NOT_A_LEARNER);
        refuses(() -> members.promote(ADMIN, Ids.member("d")), Reason.LEARNER_NOT_READY);
        refuses(() -> members.lead(ADMIN, Ids.member("d")), Reason.BAD_TRANSFEREE);
        refuses(() -> members.update(ADMIN, Ids.member("a"), List.of("a")), Reason.INVALID_URLS);
        refuses(() -> members.update(ADMIN, Ids.member("a"), List.of("http://b:7401")), Reason.PEER_URL_EXISTS);
        assertThat(members.refusalToAdd(ADMIN, List.of("http://e:7401")))
                .hasMessageContaining("bin/roster members add NAME");
    }

    @Test
    void changesNothingForAnEditor() {
        Caller editor = Callers.of(Role.EDITOR);

        Stream.<Runnable>of(() -> members.lead(editor, Ids.member("b")), () -> members.promote(editor, Ids.member("d")),
                () -> members.remove(editor, Ids.member("c")), () -> members.update(editor, 1, List.of()))
                .forEach(call -> assertThatExceptionOfType(ForbiddenException.class).isThrownBy(call::run));
        assertThat(engine.changes).isEmpty();
    }

    private ClientUrls start(String member, String url) {
        ClientUrls started = new ClientUrls("etcd", network.join(member), () -> Optional.of(URI.create(url)));
        started.open();
        return started;
    }

    private static void refuses(Runnable call, Reason reason) {
        assertThatExceptionOfType(AdminException.class).isThrownBy(call::run).extracting(AdminException::reason)
                .isEqualTo(reason);
    }
}
