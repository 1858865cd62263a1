package dev.roster.console.changes;

import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.overview.Overview;
import dev.roster.api.rollout.Rollout;
import dev.roster.api.rollout.RolloutList;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A gray release or a canary in the list of changes.
 *
 * @param gray what the clients of an active gray release report; otherwise null
 * @param ending null while it is active, and if the analysis has ended it with a verdict of its own
 */
record RolloutRow(Rollout rollout, @Nullable ReleaseView gray, @Nullable Ending ending) {
    private static final int MAX_ACTIVE = 50;
    private static final int MAX_ENDED = 5;

    /** @param by the user who ended a rollout, null if the server did */
    record Ending(@Nullable String by, @Nullable String detail) {}

    static RolloutList read(String ns, Api api) {
        return api.ask(ApiCall.get("/namespaces/{namespace}/rollouts", ns).query("limit", MAX_ACTIVE),
                RolloutList.class);
    }

    static List<RolloutRow> of(String ns, RolloutList rollouts, Overview overview, Api api) {
        return rollouts.items().stream().limit((long) rollouts.active() + MAX_ENDED)
                .map(one -> new RolloutRow(one, overview.grayReleases().stream()
                        .filter(gray -> page(one).equals("releases/" + gray.name() + "/" + gray.version())).findFirst()
                        .map(ReleaseView::new).orElse(null), ending(ns, one, api).orElse(null)))
                .toList();
    }

    private static Optional<Ending> ending(String ns, Rollout one, Api api) {
        if (one.analysis() != null || List.of("running", "paused").contains(one.status())) {
            return Optional.empty();
        }
        if (one.kind().equals("canary")) {
            return api.find(ApiCall.get("/namespaces/{namespace}/services/{service}/canary", ns, one.name()),
                    CanaryStatus.class, "not-found").map(canary -> new Ending(canary.by(), null));
        }
        return api.find(ApiCall.get(ReleaseController.RELEASE, ns, one.name(), one.version()), GrayRelease.class,
                "gray-release-not-found").map(release -> release.timeline().getLast())
                .map(last -> new Ending(last.by().equals("(automatic)") ? null : last.by(), last.detail()));
    }

    /** The path of its page, below the namespace. */
    public String page() {
        return page(rollout);
    }

    private static String page(Rollout one) {
        return one.kind().equals("canary")
                ? "services/" + one.name() + "/routing"
                : "releases/" + one.name() + "/" + one.version();
    }

    public String status() {
        return rollout.status().toUpperCase(Locale.ROOT);
    }

    public String shape() {
        return switch (rollout.status()) {
            case "running" -> "moving";
            case "promoted" -> "up";
            case "rolled_back" -> "down";
            default -> "out";
        };
    }
}
