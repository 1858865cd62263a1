package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.ImportPlan.Candidate;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads what the console of Nacos exports: {@code group/dataId} for each configuration, and beside them either
 * {@code .metadata.yml} (Nacos 2: a list of group, data id, type, application and description) or {@code .meta.yml}
 * (the older form: lines {@code group.name~extension.app=application}). As written by {@code ConfigController} and read
 * by {@code ZipUtils} and {@code YamlParserUtil} of alibaba/nacos 1.4 and 2.5. The older form leaves its file out when
 * no configuration names an application. Nacos 3 writes the form of Nacos 2 ({@code ConfigControllerV3}).
 */
final class NacosReader implements SourceReader {
    static final String DESCRIPTION = ".metadata.yml";
    static final String OLD_DESCRIPTION = ".meta.yml";

    private static final Pattern GROUP = Pattern.compile("[A-Z0-9_]+_GROUP");

    @Override
    public void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings) {
        Map<String, Map<String, String>> described = new HashMap<>();
        boolean old = true;
        for (ArchiveEntry entry : entries) {
            if (entry.path().equals(DESCRIPTION)) {
                old = false;
                for (Map<String, String> item : DescriptionList.read(entry, "metadata")) {
                    described.put(item.getOrDefault("group", "") + "/" + item.getOrDefault("dataId", ""), item);
                }
            }
        }
        for (ArchiveEntry entry : entries) {
            Map<String, String> description = described.remove(entry.path());
            if (entry.path().equals(DESCRIPTION) || entry.path().equals(OLD_DESCRIPTION)) {
                findings.ignore(entry.place(), "describes others");
            } else if (!isInGroup(entry.path())) {
                addOther(entry, findings);
            } else if (old || description != null) {
                add(entry, Objects.requireNonNullElse(description, Map.of()), options, findings);
            } else {
                findings.addFlaw(entry.place(), null,
                        ImportError.of("is not described", "an entry for it in " + DESCRIPTION));
            }
        }
        described.keySet().stream().sorted().forEach(
                path -> findings.addFlaw(path, null,
                        ImportError.of("is described, but missing", "a file of that path")));
    }

    /** A file outside a group is not Nacos configuration, but one that looks like a document is an error. */
    private static void addOther(ArchiveEntry entry, Findings findings) {
        if (entry.isHidden() || DocumentFile.of(entry.name()).isEmpty()) {
            findings.ignore(entry.place(), "in no group, and no document by its name");
        } else {
            findings.addFlaw(entry.place(), null, ImportError.of("is in no group",
                    "a path of group/dataId, or source=files if this is not a Nacos export"));
        }
    }

    /** Detects an older export without a manifest by folders that are named like Nacos groups. */
    static boolean hasLayout(List<ArchiveEntry> entries) {
        return entries.stream().anyMatch(entry -> isGroup(entry.folder()));
    }

    /** Returns whether a folder must be a group: {@code DEFAULT_GROUP}, {@code SENTINEL_GROUP}, {@code SEATA_GROUP}. */
    static boolean isGroup(String folder) {
        return GROUP.matcher(folder).matches();
    }

    private static boolean isInGroup(String path) {
        return path.indexOf('/') >= 0 && path.indexOf('/') == path.lastIndexOf('/');
    }

    private static void add(ArchiveEntry entry, Map<String, String> description, SourceOptions options,
            Findings findings) {
        NacosName name;
        try {
            name = new NacosName(entry.folder(), entry.name());
        } catch (InvalidArgumentException e) {
            findings.addFlaw(entry.place(), null, ImportError.of("has the name " + e.value(), e.expected()));
            return;
        }
        Optional<NacosType> said = NacosType.find(description.getOrDefault("type", ""), name)
                .or(() -> Optional.ofNullable(options.format()).map(NacosType::of));
        NacosType type = said.orElse(NacosType.TEXT);
        ItemName item = name.items().stream().filter(one -> !(options.keepExtensions() && name.isShortenedIn(one)))
                .filter(one -> !findings.has(one)).findFirst().orElse(name.items().getLast());
        String takenFor = "data id " + entry.name() + " of the group " + entry.folder()
                + (said.isEmpty() ? ", as text since nothing says its format" : "");
        findings.addFile(entry, item.value(), text -> {
            boolean list = JsonList.isOne(type.format(), text);
            DocumentFormat format = list ? DocumentFormat.TEXT : type.format();
            return new Found(format, text, type.details(name, format, description.getOrDefault("desc", "")),
                    list ? takenFor + ", " + JsonList.TAKEN_FOR : takenFor);
        });
    }

    /** Renames candidates to the items that already have their data id, avoiding items of other data ids. */
    static List<Candidate> place(ReadView view, NamespaceName to, Collection<Candidate> candidates) {
        Set<ItemName> wanted = candidates.stream().map(Candidate::name).collect(Collectors.toCollection(HashSet::new));
        List<Candidate> placed = new ArrayList<>();
        for (Candidate one : candidates) {
            ItemName item = NacosName.labeled(one.name(), one.details())
                    .flatMap(name -> place(view, name, new ItemKey(to, one.name()), wanted))
                    .map(ItemKey::name).orElse(one.name());
            wanted.add(item);
            placed.add(
                    new Candidate(one.entry(), item, one.publication(), one.details(), one.encoding(), one.takenFor(),
                            one.specific()));
        }
        return placed;
    }

    private static Optional<ItemKey> place(ReadView view, NacosName name, ItemKey proposed, Set<ItemName> wanted) {
        List<ItemKey> items = name.items(proposed.namespace());
        return items.stream().filter(item -> NacosName.labeled(view, item).equals(Optional.of(name))).findFirst()
                .or(() -> items.stream().dropWhile(item -> !item.equals(proposed))
                        .filter(item -> item.equals(proposed) || !wanted.contains(item.name()))
                        .filter(item -> NacosName.labeled(view, item).isEmpty()).findFirst());
    }
}
