package dev.roster.console.activity;

import dev.roster.api.config.UndoRequest;
import dev.roster.api.config.UndoResolution;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Forms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What to undo: a change set, else a version of an item, else everything since a time.
 *
 * @param also further versions, such as {@code orders:3,limits:7}
 * @param at in the user's time zone
 * @param from the application that the user came from, and that is restored to that time
 * @param revision that of the preview
 * @param accept the rejections by clients that the user has confirmed
 */
record UndoForm(@Nullable Long changeSet, @Nullable String item, @Nullable Long version, @Nullable String also,
        @Nullable String at,
        @Nullable String from,
        @Nullable UndoResolution conflicts, @Nullable Boolean restoreSecrets, @Nullable Boolean enableFlags,
        @Nullable Long revision,
        @Nullable String reason, @Nullable String accept) {

    private static final Pattern VERSION = Pattern.compile("(?<![^,])([^,:]+):(\\d{1,18})");

    boolean isByTime() {
        return changeSet == null && item == null;
    }

    /** Returns the address of its preview. */
    Address address(String namespace) {
        return Address.of(namespace, "undo").with("changeSet", changeSet).with("item", item).with("version", version)
                .with("also", also).with("at", at)
                .with("from", from).with("conflicts", conflicts).with("restoreSecrets", restoreSecrets)
                .with("enableFlags", enableFlags);
    }

    /** Returns where to go on if the way back is not known, as from a shared link. */
    Address home(String namespace) {
        return from == null || from.isEmpty() ? Address.of(namespace, "activity") : Address.of(namespace, "apps", from);
    }

    /** The preview shows the conflicts, so what it does not overwrite is kept. */
    UndoRequest request(@Nullable Instant time, boolean preview, @Nullable String emergency) {
        return new UndoRequest(changeSet, time, isByTime() ? Forms.textOrNull(from) : null, preview,
                preview ? null : revision,
                Objects.requireNonNullElse(conflicts, UndoResolution.KEEP), restoreSecrets, enableFlags,
                preview ? null : Forms.textOrNull(reason), emergency,
                changeSet == null && item != null ? versions() : null);
    }

    private Map<String, List<Long>> versions() {
        return VERSION.matcher(item + ":" + version + "," + also).results()
                .collect(Collectors.groupingBy(one -> one.group(1),
                        Collectors.mapping(one -> Long.valueOf(one.group(2)), Collectors.toList())));
    }
}
