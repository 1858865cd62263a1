package dev.roster.cli.config;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.TextDiff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The versions that a file takes back although its note names the current one, as after {@code git checkout}.
 *
 * @param foreign whether one of them was not published from this file
 * @param refused whether it has nothing of such a version
 */
record OlderCopy(boolean foreign, boolean refused, String message) {
    /** How many versions are compared one by one, besides those that the file has had. */
    private static final int RECENT = 10;
    private static final int MAX_HISTORY = 1000;
    private static final int MAX_NAMED = 5;

    /** @param versions newest first; several if they were compared as one */
    private record Loss(List<ConfigVersion> versions, List<String> names, boolean whole) {
        String describe() {
            ConfigVersion last = versions.get(0);
            return (versions.size() == 1
                    ? "version " + last.version() + " by " + last.publishedBy() + " at "
                            + Table.cell(last.publishedAt())
                    : "one of versions " + versions.get(versions.size() - 1).version() + " to " + last.version()
                            + " by "
                            + some(versions.stream().map(ConfigVersion::publishedBy).distinct().toList()))
                    + " (" + some(names) + ")";
        }
    }

    Diagnostic diagnostic(String file) {
        return Diagnostic.of(file, foreign ? Diagnostic.Severity.WARNING : Diagnostic.Severity.NOTE, message);
    }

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
        Optional<OlderCopy> found = describe(base, losses(api, document, current, base, history));
        return found.filter(OlderCopy::refused)
                .or(() -> ofPruned(document, base, history, found.filter(OlderCopy::foreign).isEmpty()))
                .or(() -> found);
    }

    /** An entry that returns to an earlier state takes back every version that has changed it since. Oldest first. */
    private static List<Loss> losses(NamespaceApi api, Document document, ConfigItem current, BaseRecord.Base base,
            List<ConfigVersion> history) {
        Optional<String> plain = TextDiff.hasSecrets(current.content()) && PlainSecrets.mayBeIn(document.text())
                ? PlainSecrets.read(api, current.name(), current.version())
                : Optional.empty();
        TextEntries file = TextEntries.of(document.format(), PlainSecrets.withoutMarkers(document.storedText()));
        TextEntries encrypted = TextEntries.of(current.format(), current.content());
        NavigableMap<Long, TextEntries> texts = new TreeMap<>();
        texts.put(current.version(), plain.map(text -> TextEntries.of(current.format(), text)).orElse(encrypted));
        IntStream.range(0, history.size())
                .filter(at -> at <= RECENT || at == history.size() - 1
                        || base.hashes().containsKey(history.get(at).version()))
                .mapToObj(history::get).filter(one -> one.version() < current.version())
                .forEach(one -> (plain.isPresent()
                        ? PlainSecrets.read(api, current.name(), one.version())
                        : api.findVersion(current.name(), one.version(), "cipher").map(ConfigItem::content))
                        .ifPresent(text -> texts.put(one.version(), TextEntries.of(one.format(), text))));
        List<Loss> losses = new ArrayList<>();
        texts.tailMap(texts.firstKey(), false).forEach((version, after) -> {
            Map.Entry<Long, TextEntries> before = texts.lowerEntry(version);
            Set<String> changed = before.getValue().differences(after);
            // A line of a decrypted text may be part of a secret.
            List<String> names = changed.stream()
                    .filter(name -> file.agreesWithAny(texts.headMap(version, false).values(), name)
                            && !file.agreesWithAny(texts.tailMap(version, true).values(), name))
                    .map(name -> plain.isEmpty() || encrypted.values().containsKey(name)
                            ? TextEntries.label(name)
                            : "a line")
                    .distinct().sorted().toList();
            if (!names.isEmpty()) {
                losses.add(new Loss(
                        history.stream().filter(one -> one.version() > before.getKey() && one.version() <= version)
                                .toList(),
                        names, changed.stream().noneMatch(name -> file.agrees(after, name))));
            }
        });
        return losses;
    }

    private static Optional<OlderCopy> describe(BaseRecord.Base base, List<Loss> losses) {
        List<Loss> foreign = losses.stream()
                .filter(loss -> loss.versions().stream().anyMatch(one -> !base.isOwn(one.version()))).toList();
        return losses.isEmpty()
                ? Optional.empty()
                : Optional.of(new OlderCopy(!foreign.isEmpty(), foreign.stream().anyMatch(Loss::whole), "It takes back "
                        + some((foreign.isEmpty() ? losses : foreign).stream().map(Loss::describe).toList()) + "."));
    }

    private static String some(List<String> all) {
        return String.join(", ", all.subList(0, Math.min(MAX_NAMED, all.size())))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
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
                .map(version -> new OlderCopy(!base.isOwn(version + 1), !base.isOwn(version + 1),
                        "It is a copy of version " + version + ", but " + document.newer() + "."))
                .or(() -> pruned.stream().filter(version -> warn && !base.isOwn(document.version())).findFirst()
                        .map(version -> new OlderCopy(true, false, "Version " + version
                                + ", which this file has had, is no longer in the history. If the file was restored"
                                + " from it, it takes back later changes; 'config diff' shows them.")));
    }
}
