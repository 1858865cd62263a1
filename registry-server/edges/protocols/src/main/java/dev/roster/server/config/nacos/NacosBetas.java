package dev.roster.server.config.nacos;

import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Nacos' betas, as manual gray releases of one step. A gray release that was started in Roster is no beta, and Nacos'
 * clients cannot end it. Thread-safe; blocks on the store.
 */
public final class NacosBetas {
    /** Marks the gray release as a beta. */
    private static final String COMMENT = "Beta published by a Nacos client";

    private final ConfigReleases releases;
    private final GrayReleases grays;

    /** A running beta, and the addresses of its clients. */
    public record Beta(Document document, List<String> addresses) {}

    public NacosBetas(ConfigReleases releases, GrayReleases grays) {
        this.releases = releases;
        this.grays = grays;
    }

    /** Returns the beta of a configuration, if one runs. */
    public Optional<Beta> find(Caller caller, Document current) {
        return running(caller, current.item()).map(gray -> new Beta(
                current.at(releases.getVersion(caller, gray.item(), gray.version()).entry()),
                gray.plan().steps().getFirst().addresses()));
    }

    /** Stops the beta of a configuration, if one runs. */
    public void stop(Caller caller, Document current) {
        caller.require(Role.EDITOR, current.item().place());
        running(caller, current.item()).ifPresent(gray -> abort(caller, gray));
    }

    void start(Caller caller, Document current, Publication document, List<String> addresses) {
        GrayPlan plan = new GrayPlan(List.of(new GrayStep(Set.of(), addresses, Map.of(), null, GrayStep.MAX_BAKE)),
                false, 0, 100, 100);
        Publication marked = new Publication(document.format(), document.content(), COMMENT);
        ending(caller, null,
                () -> grays.start(caller, current.item(), current.entry().version(), marked, plan).isActive());
    }

    /**
     * Makes a change, and ends a beta that is in its way.
     *
     * @param content what the change publishes for all clients, if anything. A beta with that content is promoted
     */
    boolean ending(Caller caller, @Nullable String content, BooleanSupplier change) {
        try {
            return change.getAsBoolean();
        } catch (GrayReleaseRunningException e) {
            GrayRelease beta = running(caller, e.item()).orElseThrow(() -> e);
            if (releases.getVersion(caller, beta.item(), beta.version()).content().equals(content)) {
                grays.promote(caller, beta.item(), beta.version(), beta.number(), null);
                return true;
            }
            abort(caller, beta);
            return change.getAsBoolean();
        }
    }

    private void abort(Caller caller, GrayRelease beta) {
        grays.abort(caller, beta.item(), beta.version(), beta.number(), null);
    }

    private Optional<GrayRelease> running(Caller caller, ItemKey item) {
        return grays.list(caller, item).stream()
                .filter(gray -> gray.isActive() && COMMENT.equals(gray.timeline().getFirst().detail())).findFirst();
    }
}
