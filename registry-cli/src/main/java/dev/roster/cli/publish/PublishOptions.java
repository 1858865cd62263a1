package dev.roster.cli.publish;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigChanges;
import dev.roster.api.config.ConfigChangesRequest;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.UndoNote;
import dev.roster.api.config.UndoReason;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterRejectedException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Publishes changes, or requests their review where the namespace requires it. */
public final class PublishOptions {
    @Option(names = {"-m", "--comment"}, paramLabel = "TEXT", description = "Why the change is made.")
    private @Nullable String comment;

    @Option(names = "--emergency", paramLabel = "REASON", description = "Bypass a required review, as an admin or a user on call.")
    private @Nullable String emergency;

    /** Returns the options of a command whose comment is fixed. */
    public static PublishOptions of(String comment, @Nullable String emergency) {
        PublishOptions options = new PublishOptions();
        options.comment = comment;
        options.emergency = emergency;
        return options;
    }

    public @Nullable String comment() {
        return comment;
    }

    public @Nullable String emergency() {
        return emergency;
    }

    /**
     * Returns the change that publishes a text.
     *
     * @param base the version that the text replaces, 0 for a new item
     */
    public ConfigChangeRequest change(String item, long base, ConfigFormat format, String text) {
        return new ConfigChangeRequest(item, ConfigChangeRequest.Action.PUBLISH, base, format, text, null, comment);
    }

    /** Publishes a new text of an item, unless it has that text. */
    public Published replace(NamespaceApi api, ConfigItem item, String text) {
        return text.equals(item.content())
                ? Published.unchanged(item)
                : publish(api, List.of(change(item.name(), item.version(), item.format(), text)));
    }

    /** Makes all changes or none. */
    public Published publish(NamespaceApi api, List<ConfigChangeRequest> changes) {
        return publish(api, changes, false);
    }

    /** Makes all changes or none. Those that are forced over whichever version is current enable no disabled flag. */
    public Published publish(NamespaceApi api, List<ConfigChangeRequest> changes, boolean forced) {
        return publish(api, changes, call -> forced ? call.header("If-Match", "*") : call);
    }

    /** Makes all changes or none, by a request that a function completes. */
    public Published publish(NamespaceApi api, List<ConfigChangeRequest> changes, UnaryOperator<ApiCall> complete) {
        return publish(api, () -> {
            ApiCall call = api.post("/config-changes").body(new ConfigChangesRequest(changes, emergency));
            ConfigChanges made = api.ask(complete.apply(call), ConfigChanges.class);
            Objects.requireNonNullElse(made.kept(), List.<UndoNote>of()).stream()
                    .filter(one -> one.reason() == UndoReason.DISABLED_FLAG)
                    .forEach(one -> api.terminal().err().println(
                            one.item() + ": note: Flag " + one.name() + " stays disabled; 'flag enable' enables it."));
            return new Published(
                    made.changes().stream().map(one -> Published.Version.of(one.name(), one.version())).toList(), null);
        }, () -> changes);
    }

    /**
     * Makes a change that has a route of its own.
     *
     * @param directly makes the change by a request of its own
     * @param drafts the same change for a change set
     */
    public Published publish(NamespaceApi api, Supplier<Published> directly,
            Supplier<List<ConfigChangeRequest>> drafts) {
        return publish(api, directly, drafts, false);
    }

    /**
     * Makes a change, as above.
     *
     * @param gray whether a review is requested for a gray release
     */
    public Published publish(NamespaceApi api, Supplier<Published> directly,
            Supplier<List<ConfigChangeRequest>> drafts, boolean gray) {
        try {
            return directly.get();
        } catch (RosterRejectedException e) {
            if (!e.is("review-required") || emergency != null) {
                throw e;
            }
            return new Published(List.of(), ChangeSets.submit(api, comment, drafts.get(), gray));
        }
    }
}
