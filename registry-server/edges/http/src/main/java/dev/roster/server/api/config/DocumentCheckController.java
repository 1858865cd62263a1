package dev.roster.server.api.config;

import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.ConfigFinding;
import dev.roster.api.config.ConfigOverride;
import dev.roster.api.config.KnownProperty;
import dev.roster.api.config.PropertyCatalog;
import dev.roster.api.config.PropertyDeprecation;
import dev.roster.api.config.PropertyForecast;
import dev.roster.api.config.PropertyState;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.SecretAdvice;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.check.CatalogReader.Catalog;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.DescribedProperty;
import dev.roster.server.config.check.Forecast;
import dev.roster.server.config.check.Forecasts;
import dev.roster.server.config.check.ItemReaders;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.delivery.ItemClients.Readers;
import dev.roster.server.config.effective.DraftReview;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.effective.Target;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.secret.PlainPasswords;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Batchable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Supports editors: lists the properties that an item may set, and checks a document without publishing it. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/configs/{item}")
final class DocumentCheckController {
    private final ConfigChecks checks;
    private final EffectiveConfigs effective;
    private final ItemClients clients;
    private final Forecasts forecasts;
    private final ProtocolReaders protocols;
    private final Previews previews;

    DocumentCheckController(ConfigChecks checks, EffectiveConfigs effective, ItemClients clients, Forecasts forecasts,
            ProtocolReaders protocols, Previews previews) {
        this.previews = previews;
        this.checks = checks;
        this.effective = effective;
        this.clients = clients;
        this.forecasts = forecasts;
        this.protocols = protocols;
    }

    @GetMapping("/known-properties")
    @RequiresRole(Role.READER)
    @Heavy
    PropertyCatalog knownProperties(Caller caller, @PathVariable String namespace, @PathVariable String item) {
        ItemKey key = ConfigController.key(namespace, item);
        Catalog catalog = checks.catalog(caller, key, clients.readers(caller, key).applications());
        return new PropertyCatalog(catalog.properties().stream().map(DocumentCheckController::property).toList(),
                catalog.complete());
    }

    @PostMapping(path = "/check", consumes = MediaType.APPLICATION_JSON_VALUE)
    @Batchable
    @RequiresRole(Role.READER)
    @Heavy
    @NotAudited(because = "nothing is published")
    ConfigCheck check(Caller authenticated, @PathVariable String namespace, @PathVariable String item,
            @RequestParam(defaultValue = "true") boolean compareSecrets,
            @RequestParam(defaultValue = "false") boolean allLines,
            @RequestParam(defaultValue = "false") boolean mark, @RequestBody PublishRequest request) {
        Caller caller = compareSecrets ? authenticated : authenticated.withoutSecrets();
        ItemKey key = ConfigController.key(namespace, item);
        Publication document = PublicationReader.publication("", request.format(), request.content(),
                request.comment());
        Readers readers = clients.readers(caller, key);
        Supplier<Boolean> others = SingletonSupplier.of(() -> hasProtocolClients(caller, key));
        ConfigChecks.Result result = checks.check(caller, key, document, new ItemReaders(readers.applications(),
                readers.sample(), () -> readers.allNamed() && !others.get(), Leftovers::find), allLines);
        List<Target> targets = readers.known().stream()
                .flatMap(reader -> Target.ifValid(key.namespace(), reader.application(), reader.profiles()).stream())
                .toList();
        boolean allReaders = readers.complete() && targets.size() == readers.known().size();
        DraftReview review = effective.reviewDraft(caller, key, document, targets, allReaders).orElse(null);
        ConfigComparison comparison = review == null ? null : EffectiveRecords.comparison(review.comparison(), null);
        List<ClientRejection> rejections = previews.rejections(caller,
                Stream.of(new MissingProperties.Document(key, document.format(), document.content())));
        // A restart is no remedy for a property that it needs.
        Set<String> missing = rejections.stream().flatMap(one -> Stream.ofNullable(one.missing()))
                .map(name -> SpringName.of(name).identity()).collect(Collectors.toSet());
        List<String> changed = comparison == null
                ? List.of()
                : comparison.differences().stream().map(ConfigDifference::name)
                        .filter(name -> !missing.contains(SpringName.of(name).identity())).toList();
        return new ConfigCheck(result.publishable(),
                withoutUsed(caller, key, result.findings()).stream().map(DocumentCheckController::finding).toList(),
                result.hints().stream().map(ConfigRecords::hint).toList(),
                comparison,
                review == null
                        ? List.of()
                        : review.overridden().stream().map(DocumentCheckController::override).toList(),
                review == null ? List.of() : review.uncertainLines(),
                forecasts.of(caller, key.namespace(), readers.applications(), changed).stream()
                        .map(DocumentCheckController::forecast).toList(),
                Previews.orNull(rejections), advice(result, document, mark),
                withoutUsed(caller, key, result.olderFindings()).size() + result.olderHints());
    }

    private static @Nullable SecretAdvice advice(ConfigChecks.Result result, Publication document, boolean mark) {
        List<DocumentText> passwords = result.passwords();
        return passwords.isEmpty() && result.toRotate().isEmpty()
                ? null
                : new SecretAdvice(passwords.stream().map(DocumentText::path).distinct().toList(),
                        mark ? PlainPasswords.mark(document.format(), document.content(), passwords) : null,
                        result.toRotate(), result.notice());
    }

    /** These supply no metadata, and during a migration they still need the properties of their old clients. */
    private boolean hasProtocolClients(Caller caller, ItemKey key) {
        ProtocolReaders.Listing listing = protocols.of(caller, key.place());
        return !listing.readers().isEmpty() || !listing.complete() || !listing.unheard().isEmpty();
    }

    /** A running application may read a property that its metadata does not show, such as one with a computed name. */
    private List<CheckFinding> withoutUsed(Caller caller, ItemKey key, List<CheckFinding> findings) {
        List<CheckFinding> unused = findings.stream().filter(one -> one.kind() == CheckFinding.Kind.UNUSED).toList();
        if (unused.isEmpty()) {
            return findings;
        }
        Set<String> used = forecasts
                .of(caller, key.namespace(), unused.getFirst().applications(),
                        unused.stream().map(CheckFinding::path).toList())
                .stream().filter(one -> one.state() != Forecast.State.NOT_USED).map(Forecasts.Expected::name)
                .collect(Collectors.toSet());
        return findings.stream().filter(one -> one.kind() != CheckFinding.Kind.UNUSED || !used.contains(one.path()))
                .toList();
    }

    private static PropertyForecast forecast(Forecasts.Expected one) {
        return new PropertyForecast(one.name(), one.application(), PropertyState.valueOf(one.state().name()),
                one.detail());
    }

    private static KnownProperty property(DescribedProperty property) {
        DescribedProperty.Deprecation deprecation = property.deprecation();
        return new KnownProperty(property.name(), property.type(), property.defaultValue(), property.description(),
                deprecation == null
                        ? null
                        : new PropertyDeprecation(deprecation.removed(), deprecation.replacement(),
                                deprecation.reason()),
                property.values().isEmpty() ? null : property.values(), property.map() ? Boolean.TRUE : null,
                property.keys().isEmpty() ? null : property.keys());
    }

    private static ConfigOverride override(DraftReview.Overridden one) {
        ItemName by = one.by();
        return new ConfigOverride(one.name(), one.line(), one.target().application(), one.target().profiles(),
                by == null ? null : by.value(), by == null ? null : one.byLine());
    }

    private static ConfigFinding finding(CheckFinding finding) {
        ConfigFinding.Kind kind = switch (finding.kind()) {
            // Clients of 0.3.0 cannot read further kinds.
            case UNKNOWN, UNUSED, LEFTOVER -> ConfigFinding.Kind.UNKNOWN;
            case WRONG_TYPE -> ConfigFinding.Kind.WRONG_TYPE;
            case DEPRECATED -> ConfigFinding.Kind.DEPRECATED;
            case REMOVED -> ConfigFinding.Kind.REMOVED;
            case SCHEMA -> ConfigFinding.Kind.SCHEMA;
        };
        return new ConfigFinding(kind, finding.line(), finding.column(), finding.path(), finding.problem(),
                finding.expected(), finding.replacement(), finding.rejects(),
                finding.applications().isEmpty() ? null : finding.applications(), finding.formerClient());
    }
}
