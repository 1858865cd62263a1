package dev.roster.internal;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.PropertyOrigin;
import java.util.regex.Pattern;

/** Masks a response to {@code secrets=cipher} for display. Unlike {@code secrets=masked}, this leaves references readable. */
public final class CipherMask {
    private static final Pattern ENCRYPTED = Pattern.compile("\\{cipher}rs1\\.[\\w-]*");

    private CipherMask() {}

    /** Masks a document or a value. */
    public static String mask(String text) {
        return ENCRYPTED.matcher(text).replaceAll("{cipher}***");
    }

    /** Masks the content. */
    public static ConfigItem mask(ConfigItem item) {
        return new ConfigItem(item.namespace(), item.name(), item.format(), mask(item.content()), item.version(),
                item.contentHash(), item.comment(), item.publishedAt(), item.publishedBy(), item.revision());
    }

    /** Masks the chosen and the overridden values. */
    public static EffectiveConfig mask(EffectiveConfig config) {
        return new EffectiveConfig(config.namespace(), config.application(), config.profiles(), config.revision(),
                config.items(), config.properties().stream().map(CipherMask::mask).toList(), config.complete(),
                config.springBoot(), config.otherSpringBoot(), config.documents());
    }

    private static EffectiveProperty mask(EffectiveProperty property) {
        return new EffectiveProperty(property.name(), mask(property.chosen()),
                property.overridden().stream().map(CipherMask::mask).toList(), property.open());
    }

    private static PropertyOrigin mask(PropertyOrigin at) {
        return new PropertyOrigin(mask(at.value()), at.item(), at.version(), at.gray(), at.line(), at.column());
    }
}
