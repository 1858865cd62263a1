package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.config.spring.BootRun.FailedException;
import dev.roster.server.config.spring.DocumentSource.Budget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;

/**
 * Determines which documents Spring Boot activates at startup and which ones prevent startup. Facts that only the
 * application knows, such as its cloud platform, are assumed absent and reported as open.
 */
public final class SpringStart {

    /**
     * Limit (Configuration): Conditional documents in an item.
     *
     * <p>The work grows quadratically.
     */
    static final int MAX_DOCUMENTS = 300;

    private static final ConfigurationPropertyName PLATFORM = ConfigurationPropertyName
            .of("spring.config.activate.on-cloud-platform");
    private static final ConfigurationPropertyName PROFILE = ConfigurationPropertyName
            .of("spring.config.activate.on-profile");

    private static final ParseCache.Reader<Optional<DocumentError>> FLAW = new ParseCache.Reader<>(
            SpringStart::findFlaw, flaw -> flaw.map(DocumentError::bytes).orElse(0L));

    private SpringStart() {}

    /** Returns the version of Spring Boot whose rules these are. */
    public static String version() {
        return SpringBootVersion.getVersion();
    }

    /**
     * The activation result of a document.
     *
     * @param active whether it is active, assuming the application has no other property sources
     * @param open its dependencies that only the application knows: {@code ${name}} for a placeholder, or a cloud
     *     platform
     * @param flaw why it prevents startup, else null; such a document is inactive
     */
    public record Verdict(boolean active, List<String> open, @Nullable DocumentError flaw) {
        private static final Verdict COUNTS = new Verdict(true, List.of(), null);

        public Verdict {
            open = List.copyOf(open);
        }
    }

    /**
     * Evaluates the activation of documents.
     *
     * @param documents all that an application loads, in order; later ones win
     * @param profiles its active profiles
     * @return a verdict for each
     */
    public static List<Verdict> decide(List<SpringDocument> documents, List<String> profiles) {
        List<Verdict> verdicts = new ArrayList<>(Collections.nCopies(documents.size(), Verdict.COUNTS));
        Map<Integer, SpringDocument> asked = new TreeMap<>();
        for (int i = 0; i < documents.size(); i++) {
            if (!documents.get(i).telling().isEmpty()) {
                if (asked.size() < MAX_DOCUMENTS) {
                    asked.put(i, documents.get(i));
                } else {
                    verdicts.set(i, new Verdict(false, List.of(), flaw(documents.get(i), null,
                            "found more than " + MAX_DOCUMENTS + " documents with conditions", "fewer documents")));
                }
            }
        }
        if (!asked.isEmpty()) {
            new Decision(documents, profiles, verdicts).decide(asked);
        }
        return verdicts;
    }

    /**
     * Returns the first error in a text that would prevent every application from starting.
     *
     * @param content a syntactically valid text
     */
    public static Optional<DocumentError> firstFlaw(DocumentFormat format, String content) {
        return FLAW.read(format, content);
    }

    private static Optional<DocumentError> findFlaw(DocumentFormat format, String content) {
        if (SimpleText.matches(format, content) || SpringDocuments.isPlainlyReadable(format, content)) {
            return Optional.empty();
        }
        SpringDocuments text = SpringDocuments.load(format, content);
        if (text.flaw() != null) {
            return Optional.of(text.flaw());
        }
        List<SpringDocument> telling = text.documents().stream().filter(one -> !one.telling().isEmpty()).toList();
        if (telling.size() > MAX_DOCUMENTS) {
            return Optional.of(flaw(telling.get(MAX_DOCUMENTS), null,
                    "found more than " + MAX_DOCUMENTS + " documents with conditions", "fewer documents"));
        }
        return telling.stream().map(SpringStart::flaw).flatMap(Optional::stream).findFirst();
    }

    /** Tries a document alone on its own cloud platform; on others Boot skips the rest of its conditions. */
    private static Optional<DocumentError> flaw(SpringDocument document) {
        try {
            BootRun.run(Map.of(0, document), List.of(), platform(document));
            return Optional.empty();
        } catch (FailedException e) {
            return Optional.of(StartupErrors.of(document, e.reason()));
        }
    }

    static DocumentError flaw(SpringDocument document, @Nullable String name, String problem, String expected) {
        DocumentProperty place = document.properties().get(name == null ? document.telling().getFirst() : name);
        return place == null
                ? new DocumentError(1, 1, problem, expected)
                : new DocumentError(place.line(), place.column(), problem, expected);
    }

    /** Returns the cloud platform that a document requires, null if it names none or an unknown one. */
    private static @Nullable String platform(SpringDocument document) {
        ConfigurationProperty property = find(document, PLATFORM);
        String name = property == null ? "" : letters(String.valueOf(property.getValue()));
        for (CloudPlatform platform : CloudPlatform.values()) {
            if (letters(platform.name()).equals(name)) {
                return platform.name();
            }
        }
        return null;
    }

    private static String letters(String name) {
        return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
    }

    /** Looks up a property with relaxed binding. */
    static @Nullable ConfigurationProperty find(SpringDocument document, ConfigurationPropertyName name) {
        ConfigurationPropertySource source = ConfigurationPropertySource
                .from(new DocumentSource(0, document, new Budget(Integer.MAX_VALUE, Long.MAX_VALUE)));
        return source == null ? null : source.getConfigurationProperty(name);
    }

    /** Returns the conditions of a document as they are written. */
    static List<ConfigurationProperty> conditions(SpringDocument document) {
        List<ConfigurationProperty> conditions = new ArrayList<>();
        for (ConfigurationPropertyName name : List.of(PLATFORM, PROFILE)) {
            ConfigurationProperty whole = find(document, name);
            if (whole != null) {
                conditions.add(whole);
            }
        }
        for (int i = 0; i < document.telling().size(); i++) {
            ConfigurationProperty element = find(document, PROFILE.append("[" + i + "]"));
            if (element == null) {
                break;
            }
            conditions.add(element);
        }
        return conditions;
    }

    /** One evaluation of a list of documents. */
    private record Decision(List<SpringDocument> documents, List<String> profiles, List<Verdict> verdicts) {

        void decide(Map<Integer, SpringDocument> asked) {
            Map<Integer, SpringDocument> left = new TreeMap<>(asked);
            BitSet active;
            try {
                active = run(left, null);
            } catch (FailedException all) {
                left.entrySet().removeIf(one -> refuse(one.getKey(), flaw(one.getValue())));
                active = runWhatIsLeft(left);
            }
            Set<String> platforms = new TreeSet<>();
            for (SpringDocument document : left.values()) {
                String platform = platform(document);
                if (platform != null && !platform.equals(CloudPlatform.NONE.name())) {
                    platforms.add(platform);
                }
            }
            Map<Integer, Set<String>> open = new TreeMap<>();
            for (String platform : platforms) {
                try {
                    BitSet there = run(left, platform);
                    there.xor(active);
                    there.stream().forEach(index -> open.computeIfAbsent(index, _ -> new LinkedHashSet<>())
                            .add("cloud platform " + platform.toLowerCase(Locale.ROOT).replace('_', '-')));
                } catch (FailedException e) {
                    // Fails only on that platform, so nothing can be reported for it.
                }
            }
            Placeholders placeholders = new Placeholders(this::value);
            for (int index : left.keySet()) {
                Set<String> reasons = open.computeIfAbsent(index, _ -> new LinkedHashSet<>());
                conditions(documents.get(index))
                        .forEach(condition -> placeholders.open(String.valueOf(condition.getValue()))
                                .forEach(name -> reasons.add("${" + name + "}")));
                verdicts.set(index, new Verdict(active.get(index), List.copyOf(reasons), null));
            }
        }

        /** Drops documents that fail only in combination, by referring to a property of an inactive document. */
        private BitSet runWhatIsLeft(Map<Integer, SpringDocument> left) {
            try {
                return run(left, null);
            } catch (FailedException together) {
                left.entrySet().removeIf(one -> hasPlaceholder(one.getValue()) && refuse(one.getKey(),
                        Optional.of(StartupErrors.of(one.getValue(), together.reason()))));
                try {
                    return run(left, null);
                } catch (FailedException e) {
                    left.entrySet().removeIf(
                            one -> refuse(one.getKey(), Optional.of(StartupErrors.of(one.getValue(), e.reason()))));
                    return new BitSet();
                }
            }
        }

        private boolean refuse(int index, Optional<DocumentError> flaw) {
            flaw.ifPresent(found -> verdicts.set(index, new Verdict(false, List.of(), found)));
            return flaw.isPresent();
        }

        /** Documents without conditions are needed only if a condition has a placeholder. */
        private BitSet run(Map<Integer, SpringDocument> asked, @Nullable String platform) throws FailedException {
            Map<Integer, SpringDocument> all = asked;
            if (documents.size() <= MAX_DOCUMENTS && asked.values().stream().anyMatch(Decision::hasPlaceholder)) {
                all = new TreeMap<>(asked);
                for (int i = 0; i < documents.size(); i++) {
                    if (documents.get(i).telling().isEmpty()) {
                        all.put(i, documents.get(i));
                    }
                }
            }
            return BootRun.run(all, profiles, platform);
        }

        private static boolean hasPlaceholder(SpringDocument document) {
            return document.telling().stream()
                    .anyMatch(name -> document.property(name).value().contains("${"));
        }

        private @Nullable String value(String name) {
            for (SpringDocument document : documents.reversed()) {
                DocumentProperty found = document.properties().get(name);
                if (found != null) {
                    return found.value();
                }
            }
            return null;
        }
    }
}
