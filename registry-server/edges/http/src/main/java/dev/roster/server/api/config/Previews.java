package dev.roster.server.api.config;

import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.PreviewedChange;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.security.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Shows what a change would publish, and which running clients will reject it. */
@Component
final class Previews {

    private static final int MAX_SHOWN_CHARACTERS = 512 * 1024;

    private final ItemClients clients;
    private final ConfigChecks checks;

    /** A document that is about to be published, with its secrets masked, marked or encrypted. */
    record Document(ItemKey item, DocumentFormat format, String content) {}

    Previews(ItemClients clients, ConfigChecks checks) {
        this.clients = clients;
        this.checks = checks;
    }

    static List<PreviewedChange> changes(List<ItemDifference> changes) {
        List<PreviewedChange> shown = new ArrayList<>();
        long room = MAX_SHOWN_CHARACTERS;
        for (ItemDifference change : changes) {
            Release base = change.before();
            String before = base == null || room < 0 ? null : SecretText.mask(base.content());
            String after = change.after() == null || room < 0 ? null : SecretText.mask(change.after());
            room -= (before == null ? 0L : before.length()) + (after == null ? 0 : after.length());
            shown.add(new PreviewedChange(change.item().name().value(), base == null ? null : base.entry().version(),
                    change.version(), change.after() == null, before, after, change.warning()));
        }
        return shown;
    }

    List<ClientRejection> rejections(Caller caller, List<ItemDifference> changes) {
        return rejections(caller, changes.stream().flatMap(
                change -> Stream.ofNullable(change.after())
                        .map(after -> new Document(change.item(), change.format(), after))));
    }

    List<ClientRejection> rejections(Caller caller, Stream<Document> documents) {
        return documents.limit(ChangePlan.MAX_CHANGES)
                .flatMap(document -> Stream.concat(bySecrets(caller, document), byTypes(caller, document))).toList();
    }

    private Stream<ClientRejection> bySecrets(Caller caller, Document document) {
        String content = document.content;
        if (SecretText.count(content) == 0 && !content.contains(SecretText.MASK)) {
            return Stream.empty();
        }
        return clients.withoutSecrets(caller, document.item).entrySet().stream()
                .map(one -> new ClientRejection(document.item.name().value(),
                        one.getKey().isEmpty() ? null : one.getKey(),
                        one.getValue(),
                        "The document has a secret, and their token may not read the secrets of namespace "
                                + document.item.namespace()));
    }

    private Stream<ClientRejection> byTypes(Caller caller, Document document) {
        return clients.byApplication(caller, document.item).entrySet().stream()
                .flatMap(one -> checks
                        .firstWrongType(caller, document.item.namespace(), one.getKey(), document.format,
                                document.content)
                        .map(finding -> new ClientRejection(document.item.name().value(), one.getKey(), one.getValue(),
                                "Line " + finding.line() + ": " + finding.problem()))
                        .stream());
    }

    /** Released clients know no list of rejections, so an empty one is left out. */
    static @Nullable List<ClientRejection> orNull(List<ClientRejection> rejections) {
        return rejections.isEmpty() ? null : rejections;
    }
}
