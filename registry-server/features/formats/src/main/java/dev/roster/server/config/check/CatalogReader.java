package dev.roster.server.config.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.check.DescribedProperty.Deprecation;
import dev.roster.server.config.check.Descriptions.Text;
import dev.roster.server.config.check.SuppliedBuilds.Build;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the properties that an editor offers for an item. Its schema counts most, then uploaded metadata, then the
 * newest build. Checks no access; for one response.
 */
public final class CatalogReader {
    private static final int MAX_APPLICATIONS = 50;

    /** Limits the metadata that is read, the descriptions that are read, and the response, each by itself. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    private static final Pattern MAP = Pattern.compile("java\\.util\\.(?:\\w{0,20}Map(?:<.*)?|Properties)");

    private final ReadView view;
    private final NamespaceName namespace;
    private final Set<String> files = new HashSet<>();
    private final Map<String, CheckedProperty> declared = new LinkedHashMap<>();
    private final Map<String, Text> texts = new HashMap<>();
    private final Map<String, List<String>> hints = new HashMap<>();
    private final Map<String, DescribedProperty> described = new HashMap<>();
    private long metadataBytes;
    private long descriptionBytes;
    private long responseCharacters;
    private boolean complete = true;

    /**
     * The properties of an item.
     *
     * @param properties ordered by name
     * @param complete false if properties or descriptions are left out
     */
    public record Catalog(List<DescribedProperty> properties, boolean complete) {}

    private CatalogReader(ReadView view, NamespaceName namespace) {
        this.view = view;
        this.namespace = namespace;
    }

    /** Returns the applications of a namespace that have metadata. */
    public static List<String> applications(ReadView view, NamespaceName namespace) {
        List<String> names = new ArrayList<>();
        Stream.of(CheckKeys.uploads(namespace), CheckKeys.builds(namespace))
                .forEach(range -> view.scan(range, found -> {
                    String key = found.key().utf8();
                    names.add(key.substring(key.lastIndexOf('/') + 1));
                    return true;
                }));
        return names;
    }

    /** Reads an item's schema and the metadata of applications. Of two applications, the earlier one counts. */
    public static Catalog read(ReadView view, NamespaceName namespace, String item, Collection<String> applications) {
        CatalogReader reader = new CatalogReader(view, namespace);
        view.find(CheckKeys.schema(namespace, item)).map(found -> ItemSchemas.read(found.value()).text())
                .filter(schema -> !schema.isEmpty())
                .ifPresent(schema -> reader.complete = SchemaProperties.read(schema, reader::add));
        applications.stream().limit(MAX_APPLICATIONS).forEach(reader::readApplication);
        boolean fits = reader.declared.values().stream().map(reader::describe).allMatch(reader::add);
        return new Catalog(
                reader.described.values().stream().sorted(Comparator.comparing(DescribedProperty::name)).toList(),
                reader.complete && fits && applications.size() <= MAX_APPLICATIONS);
    }

    private void readApplication(String application) {
        view.find(CheckKeys.metadata(namespace, application)).filter(upload -> admits(upload.value().size()))
                .ifPresent(upload -> {
                    ApplicationMetadata.read(upload.value()).properties().forEach(declared::putIfAbsent);
                    readDescriptions(ApplicationMetadatas.descriptions(view, namespace, application, upload));
                });
        for (Build build : SuppliedBuilds.of(view, namespace, application).builds()) {
            build.files().stream().filter(files::add).forEach(this::readFile);
        }
    }

    private void readFile(String hash) {
        MetadataFile file = view.find(CheckKeys.file(namespace, hash)).map(found -> MetadataFile.read(found.value()))
                .orElse(null);
        if (file == null) {
            complete = false;
        } else if (admits(file.content().size())) {
            file.properties().forEach(one -> declared.putIfAbsent(PropertyName.uniform(one.name()), one));
            readDescriptions(view.find(CheckKeys.fileDescriptions(namespace, hash)).map(KeyValue::value));
        }
    }

    private boolean admits(int bytes) {
        metadataBytes += bytes;
        complete &= metadataBytes <= MAX_BYTES;
        return metadataBytes <= MAX_BYTES;
    }

    private void readDescriptions(Optional<Value> stored) {
        descriptionBytes += stored.map(Descriptions::size).orElse(0);
        Descriptions read = stored.filter(_ -> descriptionBytes <= MAX_BYTES).map(Descriptions::read)
                .orElse(Descriptions.MISSING);
        read.texts().forEach(texts::putIfAbsent);
        read.hints().forEach(hints::putIfAbsent);
        complete &= read.complete();
    }

    private DescribedProperty describe(CheckedProperty property) {
        String name = property.name();
        String type = Objects.requireNonNullElse(property.type(), "");
        Text text = texts.getOrDefault(name, Text.NONE);
        boolean map = MAP.matcher(type).matches();
        List<String> values = hints.get(map ? name + ".values" : name);
        int comma = type.indexOf(',');
        List<String> keys = map && comma > 0 ? valuesOf(type.substring(0, comma)) : List.of();
        return new DescribedProperty(name, property.type(), text.defaultValue(), text.description(),
                property.deprecated()
                        ? new Deprecation(property.removed(), property.replacement(), text.reason())
                        : null,
                values == null ? valuesOf(type) : values, map, hints.getOrDefault(name + ".keys", keys));
    }

    /** Returns the values of a type, or of its last type argument if it is a container. */
    private List<String> valuesOf(String type) {
        String element = type.substring(Math.max(type.lastIndexOf('<'), type.lastIndexOf(',')) + 1).replace(">", "")
                .replace("[]", "").strip();
        return element.equals("java.lang.Boolean") || element.equals("boolean")
                ? DescribedProperty.BOOLEANS
                : hints.getOrDefault(element, List.of());
    }

    private boolean add(DescribedProperty property) {
        responseCharacters += property.size();
        if (responseCharacters > MAX_BYTES || described.size() >= ApplicationMetadata.MAX_PROPERTIES) {
            return false;
        }
        described.merge(PropertyName.uniform(property.name()), property, DescribedProperty::or);
        return true;
    }
}
