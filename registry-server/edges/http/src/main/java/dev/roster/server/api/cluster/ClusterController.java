package dev.roster.server.api.cluster;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterUsage;
import dev.roster.api.cluster.MemberUsage;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.cluster.ClusterClock;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Role;
import dev.roster.server.upgrade.UpgradeFinalizer;
import dev.roster.server.web.Audited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports the cluster status as this member sees it. */
@RestController
final class ClusterController {
    private final ClusterView cluster;
    private final UsageSurvey survey;
    private final UpgradeFinalizer finalizer;
    private final ClusterClock clock;

    ClusterController(ClusterView cluster, UsageSurvey survey, UpgradeFinalizer finalizer, ClusterClock clock) {
        this.clock = clock;
        this.cluster = cluster;
        this.survey = survey;
        this.finalizer = finalizer;
    }

    /** Accepts and ignores the read options that clients send with every read: it must work without a leader. */
    @GetMapping("/api/v1/cluster")
    @RequiresRole(Role.READER)
    ClusterStatus status(ReadOptions options) {
        ClusterState state = cluster.state();
        return new ClusterStatus(state.cluster(), state.member(), state.leader(), state.term(), state.revision(),
                state.members().stream()
                        .map(member -> new ClusterStatus.Member(member.id(), member.address(), member.voter(),
                                member.reachable(), member.version(), member.dataVersion(), member.stalled(),
                                member.replica(), member.divergence(),
                                clock.errorOf(member.id()).map(Duration::toSeconds).orElse(null)))
                        .toList(),
                state.dataVersion(), state.caughtUp() ? state.isFinalized() : null, state.disagreement(),
                finalizer.due().orElse(null));
    }

    @PostMapping("/api/v1/cluster/finalize")
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.finalize")
    ClusterStatus finalizeUpgrade(@RequestParam(defaultValue = "true") boolean backup,
            @RequestParam(defaultValue = "false") boolean skipUnhealthy) {
        int before = cluster.state().dataVersion();
        finalizer.finalizeNow(backup, skipUnhealthy)
                .ifPresent(file -> AuditContext.note("backup", "none", cluster.state().member() + ":" + file));
        ClusterStatus status = status(ReadOptions.LOCAL);
        AuditContext.note("data version", Integer.toString(before), String.valueOf(status.dataVersion()));
        return status;
    }

    @PostMapping("/api/v1/cluster/finalize/postpone")
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.postpone-finalizing")
    ClusterStatus postponeFinalizing(@RequestParam(defaultValue = "600") int seconds) {
        if (seconds < 0 || seconds > Duration.ofDays(1).toSeconds()) {
            throw new InvalidArgumentException("seconds", Integer.toString(seconds), "a number from 0 to 86400");
        }
        finalizer.postpone(Duration.ofSeconds(seconds));
        AuditContext.note("postponed at " + cluster.state().member(), "", seconds + " s");
        return status(ReadOptions.LOCAL);
    }

    @GetMapping("/api/v1/cluster/usage")
    @RequiresRole(Role.READER)
    ClusterUsage usage() {
        ClusterState state = cluster.state();
        Map<String, UsageSurvey.Usage> answers = survey.ask(state);
        UsageSurvey.Usage leader = state.leader() == null ? null : answers.get(state.leader());
        return new ClusterUsage(
                answers.entrySet().stream().map(answer -> usage(answer.getKey(), answer.getValue(), leader)).toList());
    }

    private static MemberUsage usage(String member, UsageSurvey.Usage usage, UsageSurvey.@Nullable Usage leader) {
        return new MemberUsage(member, leader == null ? null : Math.max(0, leader.revision() - usage.revision()),
                usage.heap().used(), usage.heap().limit(), usage.diskFreeBytes(), usage.diskFull(),
                usage.state().used(), usage.state().limit(), usage.streams().used(), usage.streams().limit(),
                usage.missingMasterKeys(), usage.keyServiceFailure());
    }
}
