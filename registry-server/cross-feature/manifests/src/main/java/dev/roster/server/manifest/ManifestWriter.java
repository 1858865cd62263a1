package dev.roster.server.manifest;

import dev.roster.api.manifest.ManifestFiles;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Writes objects as manifests: users and groups in one file, and a file for each namespace. The order is stable. */
final class ManifestWriter {

    private ManifestWriter() {}

    static ManifestFiles write(SortedMap<ObjectId, Object> forms) {
        Map<String, String> files = new HashMap<>();
        forms.keySet().stream().collect(Collectors.groupingBy(ObjectId::ns)).forEach((ns, ids) -> {
            Map<String, Object> document = new LinkedHashMap<>(Map.of("version", Declarations.FORMAT));
            Map<String, Object> sections = sections(ids, forms);
            document.putAll(ns.isEmpty() ? sections : Map.of("namespaces", Map.of(ns, sections)));
            files.put(ns.isEmpty() ? "access.yaml" : "namespaces/" + ns.replace("*", "_any") + ".yaml", dump(document));
        });
        return new ManifestFiles(files);
    }

    private static Map<String, Object> sections(List<ObjectId> ids, Map<ObjectId, Object> forms) {
        Map<Section, Map<String, Object>> bySection = new EnumMap<>(Section.class);
        ids.forEach(id -> bySection.computeIfAbsent(id.section(), _ -> new TreeMap<>()).put(id.name(), forms.get(id)));
        Map<String, Object> sections = new LinkedHashMap<>();
        Map<String, Object> own = bySection.remove(Section.NAMESPACES);
        if (own != null && own.get("") instanceof Map<?, ?> fields) {
            fields.forEach((field, value) -> sections.put(field.toString(), value));
        }
        bySection.forEach((section, byName) -> sections.put(section.field,
                section == Section.USERS ? List.copyOf(byName.keySet()) : section.hasName() ? byName : byName.get("")));
        return sections;
    }

    private static String dump(Map<String, Object> document) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        options.setSplitLines(false);
        options.setDereferenceAliases(true);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        return new Yaml(new FormRepresenter(options), options).dump(document);
    }

    private static final class FormRepresenter extends Representer {

        FormRepresenter(DumperOptions options) {
            super(options);
            representers.put(SecretName.class,
                    name -> representScalar(Tag.STR, ((SecretName) name).value()));
            // Quoted and escaped, unusual text survives editors and changed line ends.
            representers.put(String.class, text -> representScalar(Tag.STR, (String) text,
                    ((String) text).matches("(?!/)[ -~\\p{L}]*")
                            ? DumperOptions.ScalarStyle.PLAIN
                            : DumperOptions.ScalarStyle.DOUBLE_QUOTED));
        }
    }
}
