package dev.roster.cli.config;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigSummary;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.internal.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads files as documents of items. */
public final class DocumentOptions {
    /** Room for the largest document in UTF-32. The server has the exact limit. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    @Option(names = "--item", paramLabel = "NAME", description = "The item. Default: the one that the file was fetched from, or its name without the extension.")
    private @Nullable String item;

    @Option(names = "--format", paramLabel = "FORMAT", description = "yaml, properties, json, toml, xml or text. Default: by the extension, or that of the item.")
    private @Nullable ConfigFormat format;

    @Option(names = "--encoding", paramLabel = "NAME", description = "The encoding of non-UTF-8 files without a byte-order mark, such as windows-1252.")
    private @Nullable Charset encoding;

    List<Document> read(NamespaceApi api, List<String> files) throws IOException, Refused {
        Map<String, Document> all = new LinkedHashMap<>();
        for (String file : files) {
            Document document = read(api, file);
            Document other = all.put(document.item(), document);
            if (other != null) {
                throw new Refused(other.file() + " and " + file + " are both for the item " + document.item()
                        + ". Give one file for an item.");
            }
        }
        return List.copyOf(all.values());
    }

    public Document read(NamespaceApi api, String file) throws IOException, Refused {
        if (file.equals("-") && item == null) {
            throw new Refused(ExitCode.USAGE, "Standard input has no name. Give --item=NAME.");
        }
        byte[] bytes = bytes(api.terminal(), file);
        String name = item != null ? item : itemOf(api, file);
        ConfigItem current = api.find(api.item(name), ConfigItem.class).orElse(null);
        if (current != null && format == null
                && Arrays.equals(bytes, current.content().getBytes(StandardCharsets.UTF_8))) {
            return new Document(file, name, current.format(), current.content(), current);
        }
        ConfigFormat chosen = Optional.ofNullable(format)
                .or(() -> formatOf(file).filter(found -> current == null || found != ConfigFormat.TEXT))
                .or(() -> Optional.ofNullable(current).map(ConfigItem::format))
                .orElseThrow(() -> new UnreadableFile(file,
                        "Its name does not tell its format. Give --format=yaml, properties, json, toml, xml or text."));
        return Document.of(api, file, name, chosen, decode(file, bytes, encoding), current);
    }

    static String decode(String file, byte[] bytes, @Nullable Charset encoding) throws Refused {
        try {
            return DecodedText.of(bytes, encoding).declaringUtf8().text();
        } catch (MalformedTextException e) {
            throw new UnreadableFile(new Diagnostic(file, e.line(), e.column(), Diagnostic.Severity.ERROR,
                    "The file " + e.problem() + ". Save it as UTF-8, or give --encoding=NAME."));
        }
    }

    /** Returns the bytes of a file, or of standard input for {@code -}. */
    public static byte[] bytes(Terminal terminal, String file) throws IOException, Refused {
        if (!file.equals("-") && (!Files.exists(Path.of(file)) || Files.isDirectory(Path.of(file)))) {
            throw new UnreadableFile(file, "This is not a file. Give files, such as config/*.yaml.");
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

    private static String itemOf(NamespaceApi api, String file) throws Refused {
        List<String> known = BaseRecord.read(Path.of(file)).items();
        String name = known.size() == 1 ? known.get(0) : itemByName(api, file);
        if (!known.isEmpty() && !known.contains(name)) {
            throw new Refused(ExitCode.USAGE,
                    file + " has been used for the items " + String.join(", ", known)
                            + ". Choose one with --item=NAME.");
        }
        return name;
    }

    /** An item keeps its extension if it exists under only that name, as those of Nacos clients do. */
    private static String itemByName(NamespaceApi api, String file) {
        String name = String.valueOf(Path.of(file).getFileName());
        if (formatOf(name).isEmpty()) {
            return name;
        }
        String stem = name.substring(0, name.lastIndexOf('.'));
        return api.find(api.item(stem), ConfigItem.class).isEmpty()
                && api.list(api.get("/configs").query("prefix", name), ConfigSummary.class, 1).stream()
                        .anyMatch(one -> one.name().equals(name)) ? name : stem;
    }

    private static Optional<ConfigFormat> formatOf(String file) {
        String name = file.toLowerCase(Locale.ROOT).replaceFirst("\\.yml$", ".yaml");
        return Stream.of(ConfigFormat.values()).filter(one -> name.endsWith(extension(one))).findFirst();
    }

    static String extension(ConfigFormat format) {
        return format == ConfigFormat.TEXT ? ".txt" : "." + Table.cell(format);
    }
}
