package dev.roster.server.rollout.routing;

import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRules;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTree;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.registry.Protection;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;

/** Reads routing rules from their configuration items. */
public final class RoutingItems {
    /** Limit (Routing): Characters of a document of rules. */
    private static final int MAX_CHARACTERS = 65_536;

    private RoutingItems() {}

    /** Returns the item for the rules of a service; empty for lanes, and for a name that is too long. */
    public static Optional<ItemKey> itemOf(ServiceKey service) {
        return Optional.of(RoutingRules.itemName(service.name().value()))
                .filter(name -> ItemName.isValid(name) && !service.isLanes())
                .map(name -> new ItemKey(service.namespace(), new ItemName(name)));
    }

    /** Returns the service whose rules an item has. */
    public static Optional<ServiceKey> serviceOf(ItemKey item) {
        return RoutingRules.serviceOf(item.name().value()).filter(ServiceName::isValid)
                .map(name -> new ServiceKey(item.namespace(), new ServiceName(name)))
                .filter(service -> !service.isLanes());
    }

    /** Returns the published version of a service's rules. */
    public static Optional<Release> findRelease(ReadView view, ServiceKey service) {
        return itemOf(service).flatMap(new ConfigView(view)::findRelease);
    }

    /** Returns the rules of a service; empty also for an invalid document, which an earlier release may have accepted. */
    public static Optional<RoutingRules> find(ReadView view, ServiceKey service) {
        try {
            return findRelease(view, service).map(release -> parse(release.entry().format(), release.content()));
        } catch (InvalidRulesException e) {
            return Optional.empty();
        }
    }

    /**
     * Reads a document whose syntax is valid.
     *
     * @throws InvalidRulesException if its rules are not
     */
    public static RoutingRules parse(DocumentFormat format, String content) {
        if (format != DocumentFormat.YAML && format != DocumentFormat.JSON) {
            throw new InvalidRulesException("", "routing rules in the format " + format, "YAML or JSON");
        }
        if (content.length() > MAX_CHARACTERS) {
            throw new InvalidRulesException("", "routing rules of " + content.length() + " characters",
                    "at most " + MAX_CHARACTERS);
        }
        if (SecretText.concerns(content)) {
            throw new InvalidRulesException("", "a secret in routing rules", "none, since every caller reads them");
        }
        var documents = DocumentTree.read(format, content).documents();
        if (documents.size() > 1) {
            throw new InvalidRulesException("", "routing rules in " + documents.size() + " documents", "one document");
        }
        return documents.isEmpty() ? RoutingRules.NONE : RoutingRules.read(documents.getFirst());
    }

    /** Returns the instances that rules distribute requests among. */
    static List<RegisteredInstance> serving(RegisteredService service) {
        RegisteredService offered = service.forCallers();
        Protection protection = offered.protection();
        return offered.instances().stream().filter(one -> protection.lets(one.status()) && one.weight() > 0).toList();
    }

    static Routes<RegisteredInstance> routes(RoutingRules rules, RegisteredService service) {
        return new Routes<>(rules, KnownVersions.in(service.definition().metadata()), serving(service),
                RegisteredInstance::labels);
    }
}
