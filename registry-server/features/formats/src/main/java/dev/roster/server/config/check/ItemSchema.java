package dev.roster.server.config.check;

import static java.util.Objects.requireNonNull;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.ValidationLimitExceededException;
import com.networknt.schema.ValidationLimitExceededException.LimitKind;
import com.networknt.schema.path.NodePath;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.DocumentTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON Schema (drafts 4, 6, 7, 2019-09 and 2020-12; the last by default). Never fetches anything: only local
 * references are allowed. Not thread-safe, and for one document only, because it tracks a cost budget.
 */
final class ItemSchema {

    /** Limit (Configuration): Characters of a JSON Schema. */
    static final int MAX_CHARACTERS = 256 * 1024;

    /** Maximum findings per document. */
    private static final int MAX_FINDINGS = 100;

    /** Maximum keyword evaluations per document: about a second. */
    private static final long MAX_STEPS = 3_000_000;

    /** Maximum evaluation depth of subschemas. */
    private static final int MAX_DEPTH = 1000;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Set<String> REFERENCES = Set.of("$ref", "$dynamicRef", "$recursiveRef");

    private final JsonNode node;
    private final Schema schema;
    private final Schema loose;

    private ItemSchema(JsonNode node, Schema schema, Schema loose) {
        this.node = node;
        this.schema = schema;
        this.loose = loose;
    }

    /**
     * Reads a schema.
     *
     * @throws InvalidArgumentException if it is invalid, too long or has external references; field {@code schema}
     */
    static ItemSchema parse(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw refused(text.length() + " characters", "at most " + MAX_CHARACTERS + " characters");
        }
        DocumentError flaw = DocumentFormat.JSON.check(text).orElse(null);
        if (flaw != null) {
            throw refused("line " + flaw.line() + ", column " + flaw.column() + ": " + flaw.problem(), flaw.expected());
        }
        for (DocumentProperty property : DocumentProperties.read(DocumentFormat.JSON, text).properties()) {
            String key = property.path().substring(property.path().lastIndexOf('.') + 1);
            if (REFERENCES.contains(key) && !property.value().startsWith("#")) {
                throw refused("line " + property.line() + ": " + key + " " + property.value(),
                        "references within the schema, such as #/$defs/name");
            }
            if (key.equals("pattern")) {
                new SchemaPattern().getRegularExpression(property.value());
            }
            if (property.path().equals("$schema") && SpecificationVersion.fromDialectId(property.value()).isEmpty()) {
                throw refused("line " + property.line() + ": $schema " + property.value(),
                        "one of the drafts 4, 6, 7, 2019-09 and 2020-12");
            }
        }
        try {
            JsonNode node = JSON.readTree(text);
            SchemaPattern patterns = new SchemaPattern();
            return new ItemSchema(node, compile(node, patterns, false), compile(node, patterns, true));
        } catch (SchemaException e) {
            throw refused(String.valueOf(e.getMessage()), "a JSON Schema");
        }
    }

    /**
     * Compiles a schema.
     *
     * @param typeLoose whether a string may stand for a number, as in properties
     */
    private static Schema compile(JsonNode node, SchemaPattern patterns, boolean typeLoose) {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder().typeLoose(typeLoose).locale(Locale.ENGLISH)
                .regularExpressionFactory(patterns).formatAssertionsEnabled(true).build();
        Schema compiled = SchemaRegistry
                .withDefaultDialect(SpecificationVersion.DRAFT_2020_12,
                        registry -> registry.schemaRegistryConfig(config)
                                .schemaLoader(loader -> loader.fetchRemoteResources(false)))
                .getSchema(node);
        compiled.initializeValidators();
        return compiled;
    }

    private static InvalidArgumentException refused(String given, String expected) {
        return new InvalidArgumentException("schema", given, expected);
    }

    /**
     * Rejects a schema that is too expensive for any document. Schemas stored before this check existed still load.
     *
     * @throws InvalidArgumentException with the field {@code schema}
     */
    void requireBearable() {
        SchemaCost.requireBearable(node);
    }

    /** Validates content without decrypting its secrets. */
    List<CheckFinding> check(DocumentFormat format, String content) {
        return check(format, content, (path, token) -> Optional.empty());
    }

    /**
     * Checks every document of a content. XML and plain text have no properties, and so violate any schema.
     *
     * @param tokens decrypts secrets by path and token; those that it does not decrypt yield no findings
     */
    List<CheckFinding> check(DocumentFormat format, String content,
            BiFunction<String, String, Optional<String>> tokens) {
        if (format == DocumentFormat.XML || format == DocumentFormat.TEXT) {
            return List.of(CheckFinding.ofSchema(1, 1, "", "the item has a schema, and this format has no properties",
                    "YAML, properties, JSON or TOML"));
        }
        List<Map<String, @Nullable Object>> read = DocumentTree.read(format, content).documents();
        List<Map<String, @Nullable Object>> documents = read.isEmpty() ? List.of(new HashMap<>()) : read;
        List<DocumentProperty> places = DocumentProperties.read(format, content).properties();
        List<CheckFinding> findings = new ArrayList<>();
        for (int i = 0; i < documents.size(); i++) {
            RevealedDocument document = new RevealedDocument(documents.get(i), tokens);
            BoundValues bound = new BoundValues(node, document.values());
            for (Object values : bound.variants()) {
                check(format == DocumentFormat.PROPERTIES ? loose : schema, document, bound, JSON.valueToTree(values),
                        i, places,
                        findings);
            }
        }
        return findings.stream().distinct().toList();
    }

    private void check(Schema strict, RevealedDocument document, BoundValues bound, JsonNode values, int number,
            List<DocumentProperty> places,
            List<CheckFinding> findings) {
        try {

            Set<String> ofSecrets = null;
            for (Error error : validate(strict, values)) {
                String path = bound.written(path(error.getInstanceLocation()));
                if (document.isRevealed(path) && ofSecrets == null) {
                    // A secret is always a string here, whatever type the application converts it to.
                    ofSecrets = validate(loose, values).stream().map(ItemSchema::placeAndKeyword)
                            .collect(Collectors.toSet());
                }
                boolean meant = !document.isClosed(path)
                        && (!document.isRevealed(path) || requireNonNull(ofSecrets).contains(placeAndKeyword(error)));
                if (meant && findings.size() < MAX_FINDINGS) {
                    findings.add(finding(error, bound, number, places));
                }
            }
        } catch (SchemaPattern.TooCostlyException | SchemaException e) {
            findings.add(CheckFinding.ofSchema(1, 1, "", String.valueOf(e.getMessage()), "another schema"));
        } catch (ValidationLimitExceededException e) {
            findings.add(e.getLimitKind() == LimitKind.EVALUATION_DEPTH
                    ? endless()
                    : CheckFinding.ofSchema(1, 1, "", "the schema takes too long for the document: more than "
                            + MAX_STEPS + " steps", "a simpler schema, or a smaller document"));
        } catch (StackOverflowError e) {
            // The schema recurses without descending into the document. The stack has unwound by now.
            findings.add(endless());
        }
    }

    private static CheckFinding endless() {
        return CheckFinding.ofSchema(1, 1, "", "the schema refers to itself without end", "another schema");
    }

    private static List<Error> validate(Schema schema, JsonNode values) {
        return schema.validate(values, context -> context
                .executionConfig(config -> config.maxEvaluationSteps(MAX_STEPS).maxEvaluationDepth(MAX_DEPTH)));
    }

    private static String placeAndKeyword(Error error) {
        return path(error.getInstanceLocation()) + ' ' + error.getKeyword();
    }

    private static CheckFinding finding(Error error, BoundValues bound, int document, List<DocumentProperty> places) {
        String location = path(error.getInstanceLocation());
        String path = bound.written(location);
        String member = error.getProperty();
        String named = member == null ? path : bound.written(RevealedDocument.join(location, member));
        DocumentProperty place = place(named, document, places);
        if (place == null) {
            place = place(path, document, places);
        }
        String message = error.getMessage();
        int colon = message.startsWith("/") || message.startsWith("$") ? message.indexOf(": ") : -1;
        return CheckFinding.ofSchema(place == null ? 1 : place.line(), place == null ? 1 : place.column(),
                named,
                (named.isEmpty() ? "the document" : named) + " " + (colon < 0 ? message : message.substring(colon + 2)),
                "what keyword " + error.getKeyword() + " of the schema asks for");
    }

    private static String path(NodePath location) {
        String path = "";
        for (int i = 0; i < location.getNameCount(); i++) {
            Object element = location.getElement(i);
            path = RevealedDocument.join(path,
                    element instanceof Integer index ? "[" + index + "]" : String.valueOf(element));
        }
        return path;
    }

    /** Returns the position of a property, or of the first one below it. */
    private static @Nullable DocumentProperty place(String path, int document, List<DocumentProperty> places) {
        for (DocumentProperty place : places) {
            boolean below = path.isEmpty() || (place.path().startsWith(path) && (place.path().length() == path.length()
                    || ".[".indexOf(place.path().charAt(path.length())) >= 0));
            if (below && place.document() == document) {
                return place;
            }
        }
        return null;
    }
}
