package dev.roster.server.protocol.etcd.v3.admin;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.etcd.AlarmRequest;
import dev.roster.etcd.AlarmRequest.Action;
import dev.roster.etcd.MemberAlarm;
import dev.roster.etcd.MemberAlarm.Cause;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.cluster.UsageSurvey.Level;
import dev.roster.server.cluster.UsageSurvey.Usage;
import dev.roster.server.fixture.Callers;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlarmsTest {
    private static final ClusterState STATE = new ClusterState("one", "a", "a", 1, 1,
            Stream.of("a", "b").map(name -> new ClusterMember(name, null, true, true, null, null)).toList(), 1, true);

    private final FakePeers network = new FakePeers();
    private boolean storeIsFull;
    private final Alarms alarms = new Alarms(() -> STATE, start("a", false), () -> storeIsFull);

    @Test
    void aFullDiskIsAnAlarmOfItsMemberAndAFullStoreOfAll() {
        start("b", true);
        assertThat(ask(ADMIN, Action.GET, Cause.NONE)).containsExactly(Ids.member("b"));
        assertThat(ask(ADMIN, Action.GET, Cause.CORRUPT)).isEmpty();

        storeIsFull = true;
        assertThat(ask(Callers.of(Role.READER), Action.GET, Cause.NOSPACE)).containsExactly(Ids.member("a"),
                Ids.member("b"));
    }

    @Test
    void anAlarmEndsWithItsCauseAlone() {
        start("b", true);
        assertThatThrownBy(() -> ask(ADMIN, Action.DEACTIVATE, Cause.NOSPACE)).hasMessageContaining("still no space");

        start("b", false);
        assertThat(ask(ADMIN, Action.DEACTIVATE, Cause.NOSPACE)).isEmpty();
        assertThatThrownBy(() -> ask(ADMIN, Action.ACTIVATE, Cause.NOSPACE))
                .hasMessageContaining("cannot be raised manually");
        assertThatThrownBy(() -> ask(Callers.of(Role.EDITOR), Action.DEACTIVATE, Cause.NOSPACE))
                .isInstanceOf(ForbiddenException.class);
    }

    private List<Long> ask(Caller caller, Action action, Cause cause) {
        AlarmRequest request = AlarmRequest.newBuilder().setAction(action).setAlarm(cause).setMemberID(Ids.member("b"))
                .build();
        return alarms.answer(caller, request).getAlarmsList().stream().map(MemberAlarm::getMemberID).toList();
    }

    private UsageSurvey start(String member, boolean diskFull) {
        Level level = new Level(1, 2);
        UsageSurvey survey = new UsageSurvey(network.join(member),
                () -> new Usage(1, level, level, level, 0, diskFull, null, null));
        survey.open();
        return survey;
    }
}
