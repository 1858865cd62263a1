package dev.roster.console.activity;

import dev.roster.api.config.UndoRequest;
import dev.roster.api.config.UndoResolution;
import dev.roster.console.layout.Address;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What to undo: a change set, else a version of an item, else everything since a time.
 *
 * @param at in the user's time zone
 * @param from the application that the user came from, and that is restored to that time
 * @param revision that of the preview
 * @param accept the rejections by clients that the user has confirmed
 */
record UndoForm(@Nullable Long changeSet, @Nullable String item, @Nullable Long version, @Nullable String at,
        @Nullable String from,
        @Nullable UndoResolution conflicts, @Nullable Boolean restoreSecrets, @Nullable Boolean enableFlags,
        @Nullable Long revision,
        @Nullable String reason, @Nullable String accept) {

    boolean isByTime() {
        return changeSet == null && item == null;
    }

    /** Returns the address of its preview. */
    Address address(String namespace) {
        return Address.of(namespace, "undo").with("changeSet", changeSet).with("item", item).with("version", version)
                .with("at", at)
                .with("from", from).with("conflicts", conflicts).with("restoreSecrets", restoreSecrets)
                .with("enableFlags", enableFlags);
    }

    /** The preview shows the conflicts, so what it does not overwrite is kept. */
    UndoRequest request(@Nullable Instant time, boolean preview, @Nullable String emergency) {
        return new UndoRequest(changeSet, time, isByTime() ? from : null, preview, preview ? null : revision,
                Objects.requireNonNullElse(conflicts, UndoResolution.KEEP), restoreSecrets, enableFlags,
                preview || reason == null || reason.isBlank() ? null : reason.strip(), emergency,
                changeSet == null ? item : null,
                changeSet == null ? version : null);
    }
}
