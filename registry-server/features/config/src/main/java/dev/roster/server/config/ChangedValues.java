package dev.roster.server.config;

import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.edit.SettingsText;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretText;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the properties in which two versions differ, as an undo sees them. Secrets are never decrypted. */
public final class ChangedValues {
    private static final int MAX_CHARACTERS = 120;

    private ChangedValues() {}

    /** A property with its values; null where it is not set. */
    public record Value(String name, @Nullable String before, @Nullable String after) {}

    /** Returns nothing for documents without properties. A version is null where the item does not exist. */
    public static List<Value> between(@Nullable Release before, @Nullable Release after) {
        try {
            SettingsText old = readOnly(before);
            SettingsText now = readOnly(after);
            return now.differences(old).stream().map(slot -> {
                // A value that has just become a secret is not shown in its plain form either.
                boolean secret = old.hasSecret(slot) || now.hasSecret(slot);
                return new Value(cut(now.nameOf(slot, old)), text(old.get(slot), secret), text(now.get(slot), secret));
            }).toList();
        } catch (PropertyEditException e) {
            return List.of();
        }
    }

    /** Returns whether a change is taken back in a later version, apart from the secrets and logins that an undo keeps. */
    public static boolean areUndone(Release before, Release after, Release current) {
        try {
            SettingsText old = settings(before);
            SettingsText now = settings(current);
            List<SettingsText.Slot> changed = settings(after).differences(old);
            List<SettingsText.Slot> left = changed.stream().filter(slot -> !now.agrees(old, slot)).toList();
            List<SettingsText.Slot> secrets = left.stream()
                    .filter(slot -> now.losesSecret(old, slot) && !now.differsBesideSecrets(old, slot)).toList();
            return left.size() < changed.size() && left.size() == secrets.size() + now.loginsOf(secrets, left).size();
        } catch (PropertyEditException e) {
            return false;
        }
    }

    private static SettingsText readOnly(@Nullable Release version) {
        return version == null
                ? new SettingsText(DocumentFormat.PROPERTIES, "")
                : SettingsText.ofAny(version.entry().format(), version.content());
    }

    private static SettingsText settings(Release version) {
        return new SettingsText(version.entry().format(), version.content());
    }

    private static @Nullable String text(@Nullable Setting setting, boolean secret) {
        if (setting == null) {
            return null;
        }
        return secret
                ? SecretText.MASK
                : cut(setting.values().stream().map(one -> one.value()).collect(Collectors.joining(", ")));
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + '…';
    }
}
