package dev.roster.server.config.transfer;

import dev.roster.internal.DecodedText;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.JsonRows;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.Base64;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads what {@code consul kv export} prints: a JSON array of objects with {@code key}, {@code flags} and
 * {@code value}, which is in base64 (command/kv/impexp of hashicorp/consul 1.10 and later, which add {@code namespace}
 * and {@code partition}).
 *
 * <p>Keys below the prefix are laid out as Spring Cloud Consul reads them: {@code config/orders,production/data} is a
 * document in YAML or properties, of which an application expects one; {@code config/orders-production.yml} is a file;
 * all others, such as {@code config/orders/pool/size}, are properties, of which those of an application become one
 * item.
 */
final class ConsulReader {
    private final SourceOptions options;
    private final Findings findings;
    private final SortedMap<String, SortedMap<String, String>> properties = new TreeMap<>();

    private ConsulReader(SourceOptions options, Findings findings) {
        this.options = options;
        this.findings = findings;
    }

    /**
     * Reads an export.
     *
     * @throws UnusableArchiveException if the JSON is not a Consul export
     */
    static void read(String json, SourceOptions options, Findings findings) {
        JsonRows rows = JsonRows.read(json, ImportLimits.MAX_ENTRIES);
        DocumentError flaw = rows.flaw();
        if (flaw != null) {
            throw new UnusableArchiveException("",
                    "is not a Consul export: line " + flaw.line() + ", column " + flaw.column() + ": " + flaw.problem(),
                    flaw.expected());
        }
        if (!rows.rows().isEmpty() && rows.rows().stream().allMatch(ApolloItems::isItem)) {
            throw new UnusableArchiveException("",
                    "is a single Apollo namespace, which only its file name identifies",
                    "a zip with that file in it");
        }
        ConsulReader reader = new ConsulReader(options, findings);
        rows.rows().forEach(reader::add);
        reader.properties.forEach((name, pairs) -> {
            PropertiesText text = new PropertiesText();
            pairs.forEach(text::add);
            findings.add(name, name, null, new Found(DocumentFormat.PROPERTIES, text.toString(),
                    pairs.size() + (pairs.size() == 1 ? " key" : " keys") + ", each of a property"));
        });
    }

    private void add(JsonRows.Row row) {
        String key = row.fields().get("key");
        if (key == null) {
            findings.addFlaw("", null,
                    new ImportError(row.line(), 1, "the object has no key", "objects with key, flags and value"));
            return;
        }
        String prefix = options.prefix().isEmpty() ? "" : options.prefix() + "/";
        if (!key.startsWith(prefix)) {
            findings.ignore(key, "not below the prefix " + options.prefix());
        } else if (key.endsWith("/") || key.length() == prefix.length()) {
            findings.ignore(key, "a folder");
        } else {
            try {
                add(key, key.substring(prefix.length()), text(row.fields().getOrDefault("value", "")));
            } catch (IllegalArgumentException e) {
                findings.addFlaw(key, null, new ImportError(row.line(), 1, "the value is not in base64",
                        "values as consul kv export writes them"));
            } catch (MalformedEntryException e) {
                findings.addFlaw(key, null, e.flaw());
            }
        }
    }

    private void add(String key, String path, DecodedText text) {
        int slash = path.indexOf('/');
        DocumentFile file = DocumentFile.of(path.substring(path.lastIndexOf('/') + 1)).orElse(null);
        if (slash < 0) {
            if (file == null) {
                findings.addFlaw(key, null, ImportError.of("belongs to no application",
                        "application/property, application/data or a file with the extension of a document"));
            } else {
                findings.add(key, options.keepExtensions() ? path : file.stem(), text.charset(),
                        new Found(file.format(), text.text(), "file"));
            }
            return;
        }
        String application = path.substring(0, slash).replace(',', '-');
        String rest = path.substring(slash + 1);
        if (rest.equals(options.dataKey() == null ? SourceOptions.DEFAULT_DATA_KEY : options.dataKey())) {
            addDocument(key, application, text);
        } else if (options.dataKey() == null && isDocument(file != null, text.text())) {
            // Imported as a property, it would be missed by applications that expect the document.
            findings.addFlaw(key, null, ImportError.of("looks like a document, but has the key of a property",
                    "prefix or dataKey to say where documents are; dataKey=data if this is a property"));
        } else {
            properties.computeIfAbsent(application, _ -> new TreeMap<>()).put(rest.replace('/', '.'), text.text());
        }
    }

    private static boolean isDocument(boolean hasExtension, String text) {
        return hasExtension
                ? UnnamedFormat.hasOnlyKeys(text) || text.startsWith("{") || text.startsWith("<")
                : text.strip().lines().skip(1).findAny().isPresent() && UnnamedFormat.hasOnlyKeys(text);
    }

    /** The key does not indicate the format; in Spring Cloud Consul an application setting does. */
    private void addDocument(String key, String application, DecodedText text) {
        DocumentFormat said = options.format();
        DocumentFormat format = said == null ? UnnamedFormat.of(text.text()) : said;
        if (format == null) {
            findings.addFlaw(key, application, ImportError.of("may be YAML or properties",
                    "an explicit format, as in spring.cloud.consul.config.format"));
            return;
        }
        findings.add(key, application, text.charset(),
                new Found(format, text.text(),
                        said == null ? "document, by the way its lines are written" : "document"));
    }

    private DecodedText text(String base64) {
        return ArchiveEntry.decode(Base64.getDecoder().decode(base64), options.encoding());
    }
}
