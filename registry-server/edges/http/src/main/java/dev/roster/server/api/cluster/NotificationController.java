package dev.roster.server.api.cluster;

import dev.roster.api.cluster.NotificationReceiver;
import dev.roster.api.cluster.NotificationStatus;
import dev.roster.api.cluster.NotificationTest;
import dev.roster.api.cluster.NotificationTestResult;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.notification.Notifier;
import dev.roster.server.notification.ReceiverState;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports the status of notification receivers, and tests them. Receivers are configured by properties only. */
@RestController
final class NotificationController {
    private final Optional<Notifier> notifier;
    private final ClusterView cluster;

    NotificationController(Optional<Notifier> notifier, ClusterView cluster) {
        this.notifier = notifier;
        this.cluster = cluster;
    }

    @GetMapping("/api/v1/cluster/notifications")
    @RequiresRole(Role.ADMIN)
    NotificationStatus status(Caller caller) {
        return notifier.map(present -> present.states(caller))
                .map(states -> new NotificationStatus(states.member(),
                        states.receivers().stream().map(NotificationController::receiver).toList()))
                .orElseGet(() -> new NotificationStatus(cluster.state().member(), List.of()));
    }

    @PostMapping("/api/v1/cluster/notifications/test")
    @RequiresRole(Role.ADMIN)
    @Audited("notifications.test")
    NotificationTest test(Caller caller, @RequestParam(required = false) @Nullable String receiver) {
        if (notifier.isEmpty() && receiver != null) {
            throw ProblemException.invalidArgument("receiver", receiver,
                    "a name in roster.notifications.receivers, where this member has none");
        }
        List<Notifier.Tested> results = notifier.map(present -> present.test(caller, receiver)).orElse(List.of());
        return new NotificationTest(cluster.state().member(), results.stream()
                .map(one -> new NotificationTestResult(one.receiver(), one.failure() == null, one.failure())).toList());
    }

    private static NotificationReceiver receiver(ReceiverState state) {
        return new NotificationReceiver(state.name(), state.waiting(), state.sent(), state.dropped(),
                state.lastSentAt(), state.failure(), state.failingSince());
    }
}
