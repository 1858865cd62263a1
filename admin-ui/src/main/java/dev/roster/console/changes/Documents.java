package dev.roster.console.changes;

import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;

/**
 * Reads documents of a namespace to compare them. Secrets stay encrypted: a mask would hide from a reviewer that one has changed.
 */
record Documents(String ns, Api api) {
    /** Names of items, as far as it takes to put one that a form has sent into a path. */
    static final String NAME = "[A-Za-z0-9][\\w.-]*";

    /** Nothing if the item does not exist. */
    Optional<ConfigItem> current(String item) {
        return find(ApiCall.get("/namespaces/{namespace}/configs/{item}", ns, item), ConfigItem.class);
    }

    /** Empty text for version 0; nothing for a version that is no longer kept. */
    Optional<String> version(String item, long version) {
        return version == 0
                ? Optional.of("")
                : find(ApiCall.get("/namespaces/{namespace}/configs/{item}/versions/{version}", ns, item, version),
                        ConfigItem.class).map(ConfigItem::content);
    }

    /** What everybody had when this was the newest version: empty text if the item did not exist. */
    Optional<String> liveAt(String item, long version) {
        if (version == 0) {
            return Optional.of("");
        }
        return ifThere(() -> api
                .all(ApiCall.get("/namespaces/{namespace}/configs/{item}/versions", ns, item), ConfigVersion.class)
                .filter(each -> each.version() <= version && each.action() != ConfigVersion.Action.STAGED).findFirst())
                .orElse(Optional.empty())
                .flatMap(each -> version(item, each.action() == ConfigVersion.Action.DELETED ? 0 : each.version()));
    }

    /** What a version has changed; nothing if it or the one before is no longer kept. A deletion has no document. */
    Optional<DiffView> change(String item, long version) {
        return version(item, version).or(() -> liveAt(item, version).filter(String::isEmpty))
                .flatMap(after -> liveAt(item, version - 1).map(before -> DiffView.between(before, after, false)));
    }

    /** Nothing if the draft was removed or published meanwhile. */
    Optional<String> draft(long set, String item) {
        return find(ApiCall.get("/namespaces/{namespace}/change-sets/{id}/drafts/{item}", ns, set, item),
                ChangeSetDraft.class).map(ChangeSetDraft::content);
    }

    private <T> Optional<T> find(ApiCall call, Class<T> type) {
        return ifThere(() -> api.ask(call.query("secrets", "cipher"), type));
    }

    private static <T> Optional<T> ifThere(Supplier<T> answer) {
        try {
            return Optional.of(answer.get());
        } catch (RefusedException e) {
            if (e.status() == HttpStatus.NOT_FOUND.value()) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
