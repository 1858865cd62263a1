package dev.roster.server.overview;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Onset;
import dev.roster.server.rollout.analysis.RequestHistory;
import java.util.Objects;

/** A service of whose requests so many fail that it needs attention. */
public record FailingService(ServiceKey key, RequestHistory.ErrorRate rate) {

    public Onset onset() {
        return Objects.requireNonNull(rate.onset());
    }
}
