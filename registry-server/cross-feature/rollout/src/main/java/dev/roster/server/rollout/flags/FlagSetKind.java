package dev.roster.server.rollout.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.ItemKind;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Rejects invalid flag sets, and warns of ineffective rules and of a set that no application seems to read. */
public final class FlagSetKind implements ItemKind {

    @Override
    public boolean covers(String item) {
        return CompiledSets.isFlagSet(item);
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<CheckFinding> check(Document document) {
        if (document.format() != DocumentFormat.JSON && document.format() != DocumentFormat.YAML) {
            return List.of(
                    document.error("", "found a flag set in " + document.format(), "JSON or YAML in flagd's format"));
        }
        if (SecretText.concerns(document.content())) {
            return List.of(document.error("", "found a secret in a flag set", "secrets in configuration items only"));
        }
        List<CheckFinding> findings = new ArrayList<>();
        FlagSet.parse(document.content()).problems()
                .forEach(one -> findings.add(document.error(one.path(), one.problem(), one.expected())));
        if (findings.isEmpty()) {
            FlagDocument flags = FlagDocument.read(document.content());
            warnOfOtherTypes(document, flags, findings);
            RuleWarnings.of(flags)
                    .forEach(one -> findings.add(document.warning(one.path(), one.problem(), one.expected())));
        }
        ItemKey item = new ItemKey(document.namespace(), new ItemName(document.item()));
        String set = CompiledSets.name(item);
        if (!set.equals(FlagSet.SHARED) && document.mayRead(AccessScope.of(Kind.SERVICES, item.namespace(), set))
                && !hasInstances(document, set) && !SetUsage.read(document.view(), item).wasUsed()) {
            findings.add(document.warning("flags",
                    "no instance of " + set + " is registered, and no use of this set was reported",
                    "the name of an application, or a set that roster.flags.sets or an OFREP URL names"));
        }
        return findings;
    }

    @Override
    public Optional<String> emptyDocument() {
        return Optional.of("{\"flags\": {}}");
    }

    @Override
    public KilledFlags flags() {
        return FlagTexts.INSTANCE;
    }

    @Override
    public Optional<String> revert(String before, String after, String current, Predicate<String> overwrites) {
        return FlagTexts.revert(before, after, current, overwrites);
    }

    /** No request fails then, so no rollout notices it. */
    private static void warnOfOtherTypes(Document document, FlagDocument set, List<CheckFinding> findings) {
        Map<String, Flag> before = new ConfigView(document.view())
                .findRelease(new ItemKey(document.namespace(), new ItemName(document.item())))
                .map(current -> FlagSet.parse(current.content()).flags()).orElse(Map.of());
        FlagSet.parse(document.content()).flags().forEach((key, flag) -> {
            String type = before.getOrDefault(key, flag).type();
            if (!type.equals(flag.type())) {
                findings.add(document.warning(set.pathOf(key), "flag " + key + " changes its type from " + type + " to "
                        + flag.type() + ", so running code may get its own default", "the same type, or a new flag"));
            }
        });
    }

    private static boolean hasInstances(Document document, String name) {
        try {
            ServiceKey service = new ServiceKey(document.namespace(), new ServiceName(name));
            return !new RegistryView(document.view()).service(service).instances().isEmpty();
        } catch (InvalidArgumentException e) {
            // Not every name of a set can be that of a service.
            return false;
        }
    }
}
