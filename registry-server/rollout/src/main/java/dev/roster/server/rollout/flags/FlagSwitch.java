package dev.roster.server.rollout.flags;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.ItemContendedException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import java.util.List;

/** The kill switch: publishes a set with another state for one flag, under the namespace's usual rules. Thread-safe. */
public final class FlagSwitch {
    private static final int ATTEMPTS = 10;

    private final Store store;
    private final ConfigReleases releases;

    public FlagSwitch(Store store, ConfigReleases releases) {
        this.store = store;
        this.releases = releases;
    }

    /** Sets the state on top of whatever version is current, and returns the store revision that has it. */
    public long set(Caller caller, NamespaceName namespace, String set, String key, FlagStateRequest request) {
        ItemKey item = CompiledSets.item(namespace, set);
        caller.require(Role.EDITOR, item.place());
        if (request.enabled() == null) {
            throw new InvalidArgumentException("enabled", null, "true or false");
        }
        boolean enabled = request.enabled();
        Emergency emergency = Emergency.of(caller, namespace, request.emergency(), 0);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // A lagging replica could show the flag as disabled already.
            Release current = new ConfigView(Outcome.await(store.linearizableView())).getRelease(item);
            Flag flag = FlagSet.parse(current.content()).flags().get(key);
            if (flag == null || flag.definition().isEmpty()) {
                throw new InvalidArgumentException("flag", key, "the key of a flag in set " + set);
            }
            if (flag.enabled() == enabled && new ConfigView(store.view()).grayVersion(item).isEmpty()) {
                return current.entry().revision();
            }
            Publication next = new Publication(DocumentFormat.JSON,
                    FlagJson.with(current.content(), enabled ? "ENABLED" : "DISABLED", "flags", key, "state"),
                    (enabled ? "Enable flag " : "Disable flag ") + key);
            try {
                var change = new ItemChange.Publish(item, next, new Expectation.Version(current.entry().version()));
                return releases.apply(caller, List.of(change), emergency).getFirst().release().entry().revision();
            } catch (VersionMismatchException e) {
                // Another flag of the set changed meanwhile: start from that version.
            }
        }
        throw new ItemContendedException(item);
    }
}
