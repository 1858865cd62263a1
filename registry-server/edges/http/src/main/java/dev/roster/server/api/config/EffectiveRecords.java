package dev.roster.server.api.config;

import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveDocument;
import dev.roster.api.config.EffectiveItem;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.InstanceValue;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.config.PropertyState;
import dev.roster.api.config.RunningValues;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.effective.Comparison;
import dev.roster.server.config.effective.EffectiveConfig.ConditionalDocument;
import dev.roster.server.config.effective.EffectiveConfig.Origin;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.Explanations;
import dev.roster.server.config.effective.Target;
import dev.roster.server.config.secret.SecretText;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps effective configuration to API records. */
final class EffectiveRecords {
    private EffectiveRecords() {}

    static EffectiveConfig config(Target target, dev.roster.server.config.effective.EffectiveConfig config,
            List<String> otherVersions,
            @Nullable SecretForm wanted, @Nullable RunningValues running) {
        return new EffectiveConfig(target.namespace().value(), target.application(), target.profiles(),
                config.revision(),
                config.items().stream()
                        .map(source -> new EffectiveItem(source.item().value(), source.version(), source.gray()))
                        .toList(),
                config.properties().stream()
                        .map(property -> new EffectiveProperty(property.name(), origin(property.chosen(), wanted),
                                property.overridden().stream().map(one -> origin(one, wanted)).toList(),
                                property.open(), property.otherNames()))
                        .toList(),
                config.complete(), EffectiveConfigs.springBoot(), otherVersions,
                config.documents().stream().map(EffectiveRecords::document).toList(), running);
    }

    static RunningValues running(Explanations.Explanation explanation, @Nullable SecretForm wanted) {
        return new RunningValues(explanation.instances(), explanation.deviations().entrySet().stream()
                .map(one -> new InstanceValue(one.getKey().property(), List.copyOf(one.getValue()),
                        PropertyState.valueOf(one.getKey().state().name()), optional(one.getKey().value(), wanted),
                        one.getKey().detail()))
                .sorted(Comparator.comparing(InstanceValue::property).thenComparing(one -> one.instances().getFirst()))
                .toList(),
                explanation.complete());
    }

    private static EffectiveDocument document(ConditionalDocument document) {
        return new EffectiveDocument(document.item().value(), document.version(), document.number(), document.line(),
                document.column(), document.active(), document.open(), document.problem(), document.expected());
    }

    static ConfigComparison comparison(Comparison comparison, @Nullable SecretForm wanted) {
        return new ConfigComparison(comparison.revision(),
                comparison.differences().stream()
                        .map(one -> new ConfigDifference(one.name(), optional(one.from(), wanted),
                                optional(one.to(), wanted)))
                        .toList(),
                comparison.same(), comparison.complete());
    }

    /** Masks values that are still encrypted, unless ciphertext is requested; authorized callers' are decrypted. */
    private static PropertyOrigin origin(Origin origin, @Nullable SecretForm wanted) {
        String value = wanted == SecretForm.CIPHER ? origin.value() : SecretText.mask(origin.value());
        return new PropertyOrigin(value, origin.item().value(), origin.version(), origin.gray(), origin.line(),
                origin.column());
    }

    static @Nullable PropertyOrigin optional(@Nullable Origin origin, @Nullable SecretForm wanted) {
        return origin == null ? null : origin(origin, wanted);
    }
}
