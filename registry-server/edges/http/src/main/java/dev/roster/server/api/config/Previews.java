package dev.roster.server.api.config;

import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.PreviewedChange;
import dev.roster.api.deletion.Deletion;
import dev.roster.internal.CipherMask;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.effective.MissingProperties.Document;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.security.Caller;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Shows what a change would publish, and which running clients will reject it. */
@Component
final class Previews {

    private static final int MAX_SHOWN_CHARACTERS = 512 * 1024;
    private static final int MAX_MISSING = 20;

    private final ItemClients clients;
    private final ConfigChecks checks;
    private final MissingProperties missing;
    private final ConfigReleases releases;

    Previews(ItemClients clients, ConfigChecks checks, MissingProperties missing, ConfigReleases releases) {
        this.releases = releases;
        this.clients = clients;
        this.checks = checks;
        this.missing = missing;
    }

    static List<PreviewedChange> changes(List<ItemDifference> changes) {
        List<PreviewedChange> shown = new ArrayList<>();
        long room = MAX_SHOWN_CHARACTERS;
        for (ItemDifference change : changes) {
            Release base = change.before();
            String before = base == null || room < 0 ? null : SecretText.mask(base.content());
            String after = change.after() == null || room < 0
                    ? null
                    : CipherMask.maskAfter(base == null ? "" : base.content(), change.after());
            room -= (before == null ? 0L : before.length()) + (after == null ? 0 : after.length());
            shown.add(new PreviewedChange(change.item().name().value(), base == null ? null : base.entry().version(),
                    change.version(), change.after() == null, before, after, change.warning()));
        }
        return shown;
    }

    List<ClientRejection> rejections(Caller caller, List<ItemDifference> changes) {
        return rejections(caller, changes.stream().map(change -> new Document(change.item(), change.format(),
                Objects.requireNonNullElse(change.after(), ""))));
    }

    /** @param documents with their secrets masked, marked or encrypted */
    List<ClientRejection> rejections(Caller caller, Stream<Document> documents) {
        Map<ItemKey, Document> change = new LinkedHashMap<>();
        documents.forEach(document -> change.put(document.item(), document));
        return change.values().stream().limit(ChangePlan.MAX_CHANGES).flatMap(document -> Stream.concat(
                bySecrets(caller, document),
                clients.byApplication(caller, document.item()).entrySet().stream()
                        .flatMap(one -> byApplication(caller, document, one.getKey(), one.getValue(), change))))
                .toList();
    }

    private Stream<ClientRejection> bySecrets(Caller caller, Document document) {
        String content = document.content();
        if (SecretText.count(content) == 0 && !content.contains(SecretText.MASK)) {
            return Stream.empty();
        }
        return clients.withoutSecrets(caller, document.item()).entrySet().stream()
                .map(one -> new ClientRejection(document.item().name().value(),
                        one.getKey().isEmpty() ? null : one.getKey(),
                        one.getValue(),
                        "The document has a secret, and their token may not read the secrets of environment "
                                + document.item().namespace(),
                        null, true));
    }

    private Stream<ClientRejection> byApplication(Caller caller, Document document, String application, int count,
            Map<ItemKey, Document> change) {
        ItemKey item = document.item();
        return Stream.concat(
                checks.firstWrongType(caller, item.namespace(), application, document.format(), document.content())
                        .map(finding -> new ClientRejection(item.name().value(), application, count,
                                "Line " + finding.line() + ": " + finding.problem(), null, null))
                        .stream(),
                missing.find(caller, application, item, change).stream().limit(MAX_MISSING)
                        .map(one -> new ClientRejection(item.name().value(), application, count,
                                "New instances will not start without " + one.name() + ", which is required by "
                                        + one.by() + (one.through() == null ? "" : " through " + one.through()),
                                one.name(), null)));
    }

    /** Returns those deletions of items that will need a confirmation. The caller must have the right to delete them. */
    List<Deletion> deletions(Stream<ItemKey> deleted) {
        return deleted.limit(ChangePlan.MAX_CHANGES).map(releases::deletion).filter(Deletion::needsConfirmation)
                .toList();
    }

    /** Released clients know no such list, so an empty one is left out. */
    static <T> @Nullable List<T> orNull(List<T> list) {
        return list.isEmpty() ? null : list;
    }
}
