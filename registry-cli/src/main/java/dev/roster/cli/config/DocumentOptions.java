package dev.roster.cli.config;

import dev.roster.api.config.ConfigFileDocument;
import dev.roster.api.config.ConfigFileList;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigLabelsRequest;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.config.Diagnostic.Severity;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterException;
import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.internal.Sizes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads files as documents of items. The server tells which item a file is, by the rule of imports and Git sync. */
public final class DocumentOptions {
    /** Room for the largest document in UTF-32. The server has the exact limit. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    @Option(names = "--item", paramLabel = "NAME", description = "The item. Default: the one that the file was fetched from, or the one that an import gives it.")
    private @Nullable String item;

    @Option(names = "--format", paramLabel = "FORMAT", description = "yaml, properties, json, toml, xml or text. Default: by the extension, or that of the item.")
    private @Nullable ConfigFormat format;

    @Option(names = "--encoding", paramLabel = "NAME", description = "The encoding of non-UTF-8 files without a byte-order mark, such as windows-1252.")
    private @Nullable Charset encoding;

    @Option(names = "--search-paths", paramLabel = "FOLDERS", description = "The search paths of a Spring Cloud Config server, such as {application}.")
    private @Nullable String searchPaths;

    @Option(names = "--keep-folder", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Whether the folder around the files is an application's.")
    private @Nullable Boolean keepFolder;

    @Option(names = "--keep-extensions", description = "Keep file extensions in item names. No starter reads such items by itself.")
    private boolean keepExtensions;

    /** What the server wants noted about the files that were read, by item. */
    private final Map<String, Map<String, String>> labels = new HashMap<>();

    /** Named files of one folder, with the item that the user or their notes have chosen. */
    private record Selection(Path folder, @Nullable String item) {}

    /**
     * The request that reads an archive.
     *
     * @param fileOf gives the file of an entry, if that was asked for
     * @param byName whether these are named files, whose names decide their items
     */
    private record Reading(ApiCall call, Function<String, Optional<String>> fileOf, boolean byName) {}

    /** Returns the documents, and prints what is skipped. */
    List<Document> read(NamespaceApi api, List<String> files) throws IOException, Refused {
        List<Diagnostic> remarks = new ArrayList<>();
        List<Document> all = read(api, files, remarks);
        List<String> errors = new ArrayList<>();
        for (Diagnostic remark : remarks) {
            if (remark.severity() == Severity.ERROR) {
                errors.add(remark.toString());
            } else {
                api.terminal().err().println(remark);
            }
        }
        if (!errors.isEmpty()) {
            throw new Refused(String.join("\n", errors));
        }
        return all;
    }

    public Document read(NamespaceApi api, String file) throws IOException, Refused {
        List<Document> all = read(api, List.of(file));
        if (all.size() > 1) {
            throw new Refused(ExitCode.USAGE, file + " has " + all.size() + " items. Give one file.");
        }
        return all.get(0);
    }

    /**
     * Returns the documents of files, folders and zips, in the order of the arguments.
     *
     * @param remarks receives the files that are skipped or cannot be read
     */
    List<Document> read(NamespaceApi api, List<String> arguments, List<Diagnostic> remarks)
            throws IOException, Refused {
        List<Reading> readings = new ArrayList<>();
        Map<String, List<String>> byStem = arguments.stream()
                .collect(Collectors.groupingBy(DocumentOptions::withoutExtension));
        Map<Selection, Map<String, String>> selections = new LinkedHashMap<>();
        Map<String, byte[]> contents = new LinkedHashMap<>();
        for (String argument : arguments) {
            Path path = Path.of(argument);
            boolean isFolder = Files.isDirectory(path);
            try {
                if (!isFolder && !argument.toLowerCase(Locale.ROOT).endsWith(".zip")) {
                    contents.put(argument, bytes(api.terminal(), argument));
                    selections.computeIfAbsent(new Selection(FolderArchive.parent(path), itemOf(argument, byStem)),
                            key -> new LinkedHashMap<>()).put(String.valueOf(path.getFileName()), argument);
                } else if (item != null) {
                    throw new Refused(ExitCode.USAGE, "--item is for a file, and not for " + argument + ".");
                } else if (isFolder) {
                    readings.add(new Reading(call(api, path).body(FolderArchive.pack(path)),
                            entry -> Optional.of(path + File.separator + entry), false));
                } else {
                    readings.add(new Reading(call(api, null).body(FolderArchive.read(path)),
                            entry -> Optional.of(argument + "/" + entry), false));
                }
            } catch (UnreadableFile e) {
                remarks.add(e.diagnostic());
            }
        }
        for (Map.Entry<Selection, Map<String, String>> one : selections.entrySet()) {
            readings.add(reading(api, one.getKey(), one.getValue(), contents));
        }
        List<Document> all = new ArrayList<>(ask(api, readings, remarks));
        all.sort(Comparator.comparing(Document::file, orderOf(arguments)));
        Map<String, String> byItem = new HashMap<>();
        for (Document document : all) {
            String other = byItem.put(document.item(), document.file());
            if (other != null) {
                throw new Refused(other + " and " + document.file() + " are both for the item " + document.item()
                        + ". Give one file for an item.");
            }
        }
        if (all.isEmpty() && remarks.stream().noneMatch(one -> one.severity() == Severity.ERROR)) {
            remarks.add(Diagnostic.of(String.join(", ", arguments), Severity.ERROR, "There is no configuration file."));
        }
        return all;
    }

    /** @param files the arguments, by the names of their files */
    private Reading reading(NamespaceApi api, Selection selection, Map<String, String> files,
            Map<String, byte[]> contents) throws IOException {
        Map<String, byte[]> sent = new LinkedHashMap<>();
        // The other files of the folder help to tell whose folder it is.
        contents.forEach((argument, bytes) -> {
            if (files.containsValue(argument)
                    || (selection.item == null && FolderArchive.parent(Path.of(argument)).equals(selection.folder))) {
                sent.put(String.valueOf(Path.of(argument).getFileName()), bytes);
            }
        });
        return new Reading(call(api, selection.folder).query("selected", true).query("item", selection.item)
                .body(FolderArchive.pack(sent)), entry -> Optional.ofNullable(files.get(entry)),
                selection.item == null);
    }

    /** Orders files by the first argument that has them. */
    static Comparator<String> orderOf(List<String> arguments) {
        List<String> folders = arguments.stream().map(one -> Path.of(one) + File.separator).toList();
        Map<String, Integer> positions = new HashMap<>();
        return Comparator.comparingInt(file -> positions.computeIfAbsent(file,
                key -> IntStream.range(0, arguments.size())
                        .filter(i -> key.equals(arguments.get(i)) || key.startsWith(folders.get(i))).findFirst()
                        .orElse(arguments.size())));
    }

    private ApiCall call(NamespaceApi api, @Nullable Path folder) {
        return api.post("/config-files").readOnly()
                .query("folder", folder == null ? null : FolderArchive.location(folder))
                .query("format", format == null ? null : Table.cell(format))
                .query("encoding", encoding == null ? null : encoding.name()).query("searchPaths", searchPaths)
                .query("keepFolder", keepFolder).query("keepExtensions", keepExtensions);
    }

    private List<Document> ask(NamespaceApi api, List<Reading> readings, List<Diagnostic> remarks) throws Refused {
        List<ConfigFileList> lists = api.map(readings, (batch, one) -> batch.ask(one.call(), ConfigFileList.class));
        List<Map.Entry<String, ConfigFileDocument>> found = new ArrayList<>();
        for (int at = 0; at < readings.size(); at++) {
            Reading reading = readings.get(at);
            lists.get(at).rest().forEach(one -> reading.fileOf().apply(one.entry())
                    .ifPresent(file -> remarks.add(one.problem() == null
                            ? Diagnostic.of(file, Severity.NOTE, "Skipped: " + one.takenFor() + ".")
                            : new Diagnostic(file, one.line(), one.column(), Severity.ERROR,
                                    "The file " + one.problem() + "; expected " + one.expected()))));
            for (ConfigFileDocument one : lists.get(at).documents()) {
                String file = reading.fileOf().apply(one.entry()).orElse(null);
                if (file != null) {
                    List<String> known = reading.byName() ? BaseRecord.read(Path.of(file)).items() : List.of();
                    if (!known.isEmpty() && !known.contains(one.item())) {
                        throw severalItems(file, known);
                    }
                    labels.put(one.item(), one.labels());
                    found.add(Map.entry(file, one));
                }
            }
        }
        return api.map(found, (batch, one) -> document(batch, one.getKey(), one.getValue()));
    }

    private Document document(NamespaceApi api, String file, ConfigFileDocument read) {
        ConfigItem current = api.find(api.item(read.item()), ConfigItem.class).orElse(null);
        return current != null && format == null && current.content().equals(read.content())
                ? new Document(file, read.item(), current.format(), current.content(), current)
                : Document.of(api, file, read.item(), read.format(), read.content(), current);
    }

    /** Notes the files of published documents in their items, for exports. */
    public void noteFiles(NamespaceApi api, List<Document> documents) {
        List<Document> renamed = documents.stream().filter(one -> !labels.getOrDefault(one.item(), Map.of()).isEmpty())
                .toList();
        if (renamed.isEmpty()) {
            return;
        }
        Map<String, Map<String, String>> wanted = new LinkedHashMap<>(labels);
        wanted.keySet().retainAll(renamed.stream().map(Document::item).toList());
        try {
            api.client().api().tell(api.post("/config-labels").body(new ConfigLabelsRequest(wanted)));
        } catch (RosterException e) {
            api.terminal().err().println("roster: warning: An export may not have the name of "
                    + renamed.stream().map(Document::file).collect(Collectors.joining(", ")) + ": " + e.getMessage());
        }
    }

    static String decode(String file, byte[] bytes, @Nullable Charset encoding) throws Refused {
        try {
            return DecodedText.of(bytes, encoding).declaringUtf8().text();
        } catch (MalformedTextException e) {
            throw new UnreadableFile(new Diagnostic(file, e.line(), e.column(), Severity.ERROR,
                    "The file " + e.problem() + ". Save it as UTF-8, or give --encoding=NAME."));
        }
    }

    /** Returns the bytes of a file, or of standard input for {@code -}. */
    public static byte[] bytes(Terminal terminal, String file) throws IOException, Refused {
        if (!file.equals("-") && (!Files.exists(Path.of(file)) || Files.isDirectory(Path.of(file)))) {
            throw new UnreadableFile(file, "This is not a file.");
        }
        try (InputStream in = file.equals("-") ? terminal.in() : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new UnreadableFile(file, "It has more than " + Sizes.text(MAX_BYTES) + ". Split it.");
            }
            return bytes;
        }
    }

    /** Reads a value from standard input, without the line break that ends it. */
    public static String inputValue(Terminal terminal) throws IOException, Refused {
        try {
            return DecodedText.of(bytes(terminal, "-"), null).text().replaceFirst("\\r?\\n\\z", "");
        } catch (MalformedTextException e) {
            throw new Refused("Standard input " + e.problem() + ". Give the value as UTF-8.");
        }
    }

    /** Files that differ only in their extension may be one item, of which the first has the note. */
    private @Nullable String itemOf(String file, Map<String, List<String>> byStem) throws Refused {
        if (item != null) {
            return item;
        }
        if (file.equals("-")) {
            throw new Refused(ExitCode.USAGE, "Standard input has no name. Give --item=NAME.");
        }
        String stem = withoutExtension(file);
        List<String> known = Stream
                .concat(Stream.of(file), byStem.getOrDefault(stem, List.of()).stream())
                .map(one -> BaseRecord.read(Path.of(one)).items()).filter(items -> !items.isEmpty()).findFirst()
                .orElse(List.of());
        if (known.size() > 1 && !known.contains(String.valueOf(Path.of(stem).getFileName()))) {
            throw severalItems(file, known);
        }
        return known.size() == 1 ? known.get(0) : null;
    }

    private static Refused severalItems(String file, List<String> items) {
        return new Refused(ExitCode.USAGE,
                file + " has been used for the items " + String.join(", ", items) + ". Choose one with --item=NAME.");
    }

    private static String withoutExtension(String file) {
        return file.replaceFirst("(?<=[^./\\\\])\\.\\w+$", "");
    }

    static String extension(ConfigFormat format) {
        return format == ConfigFormat.TEXT ? ".txt" : "." + Table.cell(format);
    }
}
