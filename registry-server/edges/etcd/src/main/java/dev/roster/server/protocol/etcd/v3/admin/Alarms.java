package dev.roster.server.protocol.etcd.v3.admin;

import dev.roster.etcd.AlarmRequest;
import dev.roster.etcd.AlarmResponse;
import dev.roster.etcd.MemberAlarm;
import dev.roster.etcd.MemberAlarm.Cause;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.cluster.UsageSurvey.Usage;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Reports which members reject new keys for lack of space. Unlike etcd's, these alarms are measured, not stored: they
 * clear automatically, and cannot be raised or silenced. There is none for corruption, since a member stops on corrupt
 * data.
 */
public final class Alarms {

    private final ClusterView cluster;
    private final UsageSurvey survey;
    private final BooleanSupplier storeIsFull;

    /**
     * Creates the alarms.
     *
     * @param storeIsFull whether the store is full, which is so on all members or on none
     */
    public Alarms(ClusterView cluster, UsageSurvey survey, BooleanSupplier storeIsFull) {
        this.cluster = cluster;
        this.survey = survey;
        this.storeIsFull = storeIsFull;
    }

    /** Tells whether a member has the alarm NOSPACE. */
    boolean lacksSpace(Usage usage) {
        return usage.diskFull() || storeIsFull.getAsBoolean();
    }

    /** Serves the call Alarm, by querying the other members. */
    AlarmResponse answer(Caller caller, AlarmRequest request) {
        if (request.getAction() == AlarmRequest.Action.GET) {
            return AlarmResponse.newBuilder().addAllAlarms(raised(request.getAlarm())).build();
        }
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (request.getAction() != AlarmRequest.Action.DEACTIVATE) {
            throw AdminException.unsupported("alarms reflect the state of members, and cannot be raised manually");
        }
        if (raised(request.getAlarm()).stream().anyMatch(alarm -> alarm.getMemberID() == request.getMemberID())) {
            throw AdminException.unsupported(
                    "there is still no space; delete keys or make room on the disk, and the alarm ends by itself");
        }
        return AlarmResponse.getDefaultInstance();
    }

    private List<MemberAlarm> raised(Cause wanted) {
        if (wanted != Cause.NONE && wanted != Cause.NOSPACE) {
            return List.of();
        }
        return survey.ask(cluster.state()).entrySet().stream().filter(member -> lacksSpace(member.getValue()))
                .map(member -> MemberAlarm.newBuilder().setMemberID(Ids.member(member.getKey())).setAlarm(Cause.NOSPACE)
                        .build())
                .toList();
    }
}
