package dev.roster.console.actions;

import dev.roster.api.registry.BulkAction;
import dev.roster.api.registry.BulkRequest;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.OverrideRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an operator can decide about instances. Its texts are {@code act.<key>…}. */
enum Decision {
    DRAIN(InstanceStatus.DRAINING), TAKE_OUT(InstanceStatus.OUT_OF_SERVICE), BRING_IN(InstanceStatus.UP), WEIGHT(
            null), RELEASE(null), RELEASE_STATUS(null), RELEASE_WEIGHT(null), REMOVE(null);

    private final @Nullable InstanceStatus status;

    Decision(@Nullable InstanceStatus status) {
        this.status = status;
    }

    static Optional<Decision> of(String key) {
        return Stream.of(values()).filter(each -> each.key().equals(key)).findFirst();
    }

    /** As forms name it, such as {@code take-out}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it has something count until it is taken back. */
    public boolean lasts() {
        return status != null || this == WEIGHT;
    }

    /** The key of the decision that undoes this lasting one, and keeps the rest of the override. */
    public String undo() {
        return (this == WEIGHT ? RELEASE_WEIGHT : RELEASE_STATUS).key();
    }

    /**
     * The request that does it, or tells what it would do.
     *
     * @param weight counts for {@link #WEIGHT} only
     */
    BulkRequest request(String service, List<String> ids, double weight, String reason, boolean preview) {
        if (!lasts()) {
            return new BulkRequest(null, service, ids, BulkAction.valueOf(name()), null, reason, preview);
        }
        OverrideRequest word = new OverrideRequest(status, this == WEIGHT ? weight : null, null, reason);
        return new BulkRequest(null, service, ids, BulkAction.AMEND, word, null, preview);
    }
}
