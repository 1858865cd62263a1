package dev.roster.cli.config;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.ReadBatch.Outcome;
import dev.roster.cli.publish.ChangeSets;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.TextDiff;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file, with the item that it is for.
 *
 * @param file as it was given; {@code -} for standard input
 * @param current with its secrets encrypted; null if there is no such item
 */
public record Document(String file, String item, ConfigFormat format, String text, @Nullable ConfigItem current) {

    /** Creates one that has the item's own text, if the given one differs from it only in how secrets are marked. */
    static Document of(NamespaceApi api, String file, String item, ConfigFormat format, String text,
            @Nullable ConfigItem current) {
        Document given = new Document(file, item, format, text, current);
        return current != null && given.isTextOf(api, current)
                ? new Document(file, item, format, current.content(), current)
                : given;
    }

    /** Returns the text as the server would store it, apart from the encryption of secrets. */
    String storedText() {
        return NotSecretMarkers.remove(format, text);
    }

    /** Returns whether publishing this would repeat a version. */
    boolean isTextOf(NamespaceApi api, ConfigItem version) {
        return version.format() == format && (version.content().equals(text) || version.content().equals(storedText())
                || PlainSecrets.isSame(api, version, text));
    }

    public boolean isUnchanged() {
        return current != null && current.format() == format && current.content().equals(text);
    }

    /** Returns the item's version, 0 if it does not exist. */
    public long version() {
        return current == null ? 0 : current.version();
    }

    Optional<BaseRecord.Base> base(NamespaceApi api) {
        return file.equals("-") ? Optional.empty() : BaseRecord.read(Path.of(file)).find(api.namespace(), item);
    }

    /** Says where the file comes from, if that is only other namespaces. */
    Optional<String> foreignOrigin(NamespaceApi api) {
        List<String> known = file.equals("-") ? List.of() : BaseRecord.read(Path.of(file)).namespaces();
        return known.isEmpty() || known.contains(api.namespace())
                ? Optional.empty()
                : Optional
                        .of(file + " belongs to namespace " + String.join(", ", known) + ", not to " + api.namespace());
    }

    /** Returns the version that a running gray release rolls out. */
    Optional<ConfigItem> rollingOut(NamespaceApi api) {
        return current == null
                ? Optional.empty()
                : api.runningRelease(item).map(one -> api.version(item, one.version()));
    }

    /**
     * Returns the version that has this text already, as when a pipeline is run again.
     *
     * @throws Refused if that is the current one, and a gray release is about to replace it
     */
    public Optional<Published.Version> present(NamespaceApi api) throws Refused {
        ConfigItem staged = rollingOut(api).orElse(null);
        if (staged != null && isTextOf(api, staged)) {
            return Optional.of(new Published.Version(item, staged.version(), Published.Status.STAGED));
        }
        if (staged != null && isUnchanged()) {
            throw new Refused(ExitCode.CONFLICT, "This is the text of " + item + " version " + version()
                    + ", which a gray release is replacing with version " + staged.version()
                    + ". To keep it, run '" + api.here("rollout abort " + item) + "'.");
        }
        return Optional.of(new Published.Version(item, version(), Published.Status.UNCHANGED))
                .filter(one -> isUnchanged());
    }

    /** Returns whether it marks no secret, although another item that it was fetched from or published as has some. */
    boolean mayHavePlainSecrets(NamespaceApi api) {
        return !file.equals("-") && !TextDiff.hasSecrets(text)
                && BaseRecord.read(Path.of(file)).bases().keySet().stream()
                        .anyMatch(key -> !key.equals(api.namespace() + "/" + item) && hasSecrets(api, key));
    }

    private static boolean hasSecrets(NamespaceApi api, String namespaceAndItem) {
        try {
            return api
                    .find(ApiCall
                            .get("/namespaces/{namespace}/configs/{item}", (Object[]) namespaceAndItem.split("/", 2))
                            .query("secrets", "cipher"), ConfigItem.class)
                    .filter(one -> TextDiff.hasSecrets(one.content())).isPresent();
        } catch (RosterRejectedException | IllegalArgumentException e) {
            // This token cannot tell.
            return true;
        }
    }

    /** Describes the item, for a file that is not based on its current version. */
    String newer() {
        return current == null
                ? item + " does not exist any more"
                : item + " is at version " + current.version() + ", published by " + current.publishedBy() + " at "
                        + Table.cell(current.publishedAt());
    }

    /** Notes beside each file what has become of it, so that it can be edited and published again. */
    public static void remember(NamespaceApi api, List<Document> documents, Published published) {
        List<Document> files = documents.stream()
                .filter(one -> !one.file.equals("-") && Files.isRegularFile(Path.of(one.file))).toList();
        List<Outcome<BaseRecord.Base>> bases = api.each(files, (batch, one) -> one.baseAfter(batch, published));
        for (int at = 0; at < files.size(); at++) {
            Document one = files.get(at);
            Path path = Path.of(one.file);
            try {
                BaseRecord.read(path).writeWith(path, api.namespace(), one.item,
                        bases.get(at).get().after(one.base(api), one.current));
            } catch (IOException | Refused | RosterException e) {
                api.terminal().err().println("roster: warning: The version could not be noted beside " + one.file
                        + ", so its next publication needs --base-version.");
            }
        }
    }

    private BaseRecord.Base baseAfter(NamespaceApi api, Published published) {
        Published.Version made = published.versions().stream().filter(one -> one.item().equals(item)).findFirst()
                .orElse(null);
        Long changeSet = published.changeSet();
        if (made == null) {
            return BaseRecord.Base.of(current,
                    changeSet == null
                            ? null
                            : Optional.ofNullable(ChangeSets.draft(api, changeSet, item).content())
                                    .map(draft -> NotSecretMarkers.remove(format, draft)).orElse(null));
        }
        ConfigItem stored = api.version(item, made.version());
        return made.status() == Published.Status.STAGED
                ? BaseRecord.Base.of(current, stored.content())
                : BaseRecord.Base.of(stored, null);
    }
}
