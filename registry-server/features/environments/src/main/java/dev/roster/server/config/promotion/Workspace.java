package dev.roster.server.config.promotion;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.CopyGuard;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.edit.SettingsText;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Both sides of a promotion at one revision, with the drafts made so far laid over the target. Not thread-safe; used
 * for one request.
 */
final class Workspace {
    /**
     * Limit (Configuration): Characters parsed for a promotion.
     *
     * <p>Bounds the CPU time of a request and the size of its response.
     */
    private static final long MAX_PARSED_CHARACTERS = 16L * 1024 * 1024;
    private static final int MIN_COST = 2048;

    final Caller caller;
    final Route route;
    final ReadView view;
    final SecretTransfer secrets;
    final CopyGuard guard;
    final EffectiveConfigs configs;
    /** What the caller needs in the target. */
    final Role role;
    /** Empty for a deletion. */
    private final SortedMap<ItemName, Optional<Release>> drafts = new TreeMap<>();
    private long parsed;

    Workspace(Caller caller, Route route, ReadView view, SecretVault vault, EffectiveConfigs configs, Role role) {
        this.role = role;
        this.caller = caller;
        this.route = route;
        this.view = view;
        this.secrets = new SecretTransfer(vault, caller, route);
        this.guard = new CopyGuard(new ConfigView(view));
        this.configs = configs;
    }

    Optional<Release> stored(ItemKey item) {
        return new ConfigView(view).findRelease(item);
    }

    /** Returns the target's item with the drafts applied. */
    Optional<Release> drafted(ItemName item) {
        return drafts.getOrDefault(item, stored(route.target(item)));
    }

    SortedMap<ItemName, Optional<Release>> drafts() {
        return drafts;
    }

    void put(ItemName item, DocumentFormat format, String content) {
        drafts.put(item, Optional.of(new Release(route.target(item),
                new ReleaseEntry(0, ReleaseEntry.Action.PUBLISHED, format, "", null, null, Instant.EPOCH, "", 0),
                content)));
    }

    void delete(ItemName item) {
        drafts.put(item, Optional.empty());
    }

    boolean mayEdit(ItemName item) {
        return caller.may(role, route.target(item).place());
    }

    /**
     * Returns the items whose marks apply to an item, on both sides: itself, the shared one, the application's, and
     * those that it may be a profile item of, such as {@code orders} for {@code orders-eu}.
     */
    Set<ItemKey> markedBy(ItemName item) {
        Set<ItemKey> items = new LinkedHashSet<>(route.applicationItems());
        CopyGuard.withOverridden(item).forEach(name -> items.addAll(List.of(route.source(name), route.target(name))));
        return items;
    }

    /** @throws PropertyEditException if the version cannot be read */
    static SettingsText settings(@Nullable Release release) {
        return release == null
                ? new SettingsText(DocumentFormat.PROPERTIES, "")
                : SettingsText.ofAny(release.entry().format(), release.content());
    }

    /** Accounts for an edit, and makes it. */
    SettingsText edit(SettingsText text, UnaryOperator<SettingsText> edit) {
        charge(text.content());
        return edit.apply(text);
    }

    boolean isExhausted() {
        return parsed > MAX_PARSED_CHARACTERS;
    }

    /**
     * Accounts for reading or parsing a document.
     *
     * @throws TooMuchException if the request has parsed too much
     */
    void charge(String content) {
        charge(content.length());
    }

    void charge(long characters) {
        if (isExhausted()) {
            throw new TooMuchException();
        }
        parsed += Math.max(MIN_COST, characters);
    }

    /** A request has used up its share of CPU time; never leaves this package. */
    static final class TooMuchException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooMuchException() {
            super("too many edits", null, false, false);
        }
    }
}
