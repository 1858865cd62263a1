package dev.roster.cli.config;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.TextDiff;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Signs that a file is older than its note says, as after {@code git checkout}.
 *
 * @param refused whether it has none of the later changes, and one of them was not published from this file
 */
record OlderCopy(boolean refused, String message) {
    /** How many earlier versions are compared, besides those that the file has had. */
    private static final int RECENT = 10;
    private static final int MAX_HISTORY = 1000;

    private record Match(long version, TextEntries.Changes changes) {}

    /** @param base the file's note, which names the current version */
    static Optional<OlderCopy> find(NamespaceApi api, Document document, BaseRecord.Base base) {
        ConfigItem current = document.current();
        if (current == null || current.version() == 1) {
            return Optional.empty();
        }
        List<ConfigVersion> history = api
                .list(api.get("/configs/{item}/versions", document.item()), ConfigVersion.class, MAX_HISTORY).stream()
                .filter(one -> one.action() != ConfigVersion.Action.STAGED
                        && one.action() != ConfigVersion.Action.DELETED)
                .toList();
        Optional<OlderCopy> found = closest(api, document, current, base, history)
                .map(match -> describe(document, base, history, match));
        return found.filter(OlderCopy::refused).or(() -> ofPruned(document, base, history, found.isEmpty()))
                .or(() -> found);
    }

    private static Optional<Match> closest(NamespaceApi api, Document document, ConfigItem current,
            BaseRecord.Base base, List<ConfigVersion> history) {
        Optional<String> plain = TextDiff.hasSecrets(current.content()) && PlainSecrets.mayBeIn(document.text())
                ? PlainSecrets.read(api, current.name(), current.version())
                : Optional.empty();
        TextEntries file = TextEntries.of(document.format(), PlainSecrets.withoutMarkers(document.text()));
        TextEntries noted = TextEntries.of(current.format(), plain.orElse(current.content()));
        return IntStream.range(0, history.size())
                .filter(at -> at <= RECENT || at == history.size() - 1
                        || base.hashes().containsKey(history.get(at).version()))
                .mapToObj(history::get).filter(one -> one.version() < current.version())
                .flatMap(one -> (plain.isPresent()
                        ? PlainSecrets.read(api, current.name(), one.version())
                        : api.findVersion(current.name(), one.version(), "cipher").map(ConfigItem::content))
                        .map(text -> new Match(one.version(), file.compare(TextEntries.of(one.format(), text), noted)))
                        .stream())
                .filter(one -> one.changes().takenBack() > one.changes().kept())
                .max(Comparator.comparing((Match one) -> one.changes().kept() == 0)
                        .thenComparingInt(one -> one.changes().takenBack() - one.changes().kept())
                        .thenComparingLong(Match::version));
    }

    private static OlderCopy describe(Document document, BaseRecord.Base base, List<ConfigVersion> history,
            Match match) {
        List<ConfigVersion> later = history.stream().filter(one -> one.version() > match.version()).toList();
        ConfigVersion first = later.get(later.size() - 1);
        boolean all = match.changes().kept() == 0;
        return new OlderCopy(all && !base.isOwn(first.version()),
                "It looks like a copy of " + document.item() + " version " + match.version() + ", and "
                        + (all ? "" : "partly ") + "takes back version " + first.version() + " by "
                        + first.publishedBy() + " at " + Table.cell(first.publishedAt())
                        + (later.size() > 1 ? " and " + (later.size() - 1) + " more." : "."));
    }

    /** Only its hash is left of a version that the file has had and the history has lost. */
    private static Optional<OlderCopy> ofPruned(Document document, BaseRecord.Base base, List<ConfigVersion> history,
            boolean warn) {
        List<Long> pruned = base.hashes().keySet().stream().sorted(Comparator.reverseOrder())
                .filter(version -> version < document.version()
                        && history.stream().noneMatch(one -> one.version() == version))
                .toList();
        String hash = BaseRecord.hash(document.text());
        return pruned.stream().filter(version -> hash.equals(base.hashes().get(version))).findFirst()
                .map(version -> new OlderCopy(!base.isOwn(version + 1),
                        "It is a copy of version " + version + ", but " + document.newer() + "."))
                .or(() -> pruned.stream().filter(version -> warn && !base.isOwn(document.version())).findFirst()
                        .map(version -> new OlderCopy(false, "Version " + version
                                + ", which this file has had, is no longer in the history. If the file was restored"
                                + " from it, it takes back later changes; 'config diff' shows them.")));
    }
}
