package dev.roster.server.namespaces.copy;

import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.SettingsText;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.environment.Environment.Extra;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Takes those secrets out of items that a copy may not have, and remembers their names. */
final class AllowedSecrets {
    private final Set<Extra> extras;
    private final List<String> leftOut = new ArrayList<>();

    AllowedSecrets(Set<Extra> extras) {
        this.extras = extras;
    }

    /** Returns the item without the properties that have such a secret; empty if they cannot be taken out. */
    Optional<Release> of(Release release) {
        DocumentFormat format = release.entry().format();
        if (isAllowed(release.content(), SecretReference.allIn(format, release.content()).stream())) {
            return Optional.of(release);
        }
        String item = "item " + release.item().name();
        try {
            SettingsText text = new SettingsText(format, release.content());
            List<SettingsText.Slot> slots = text.slots().stream()
                    .filter(slot -> Objects.requireNonNull(text.get(slot)).values().stream()
                            .anyMatch(one -> !isAllowed(one.value(), SecretReference.parse(one.value()).stream())))
                    .toList();
            String rest = text.without(slots).content();
            if (isAllowed(rest, SecretReference.allIn(format, rest).stream())) {
                slots.forEach(slot -> leftOut.add("the secret " + text.nameOf(slot, text) + " of " + item));
                return Optional.of(new Release(release.item(), release.entry(), rest));
            }
        } catch (PropertyEditException noProperties) {
            // The whole item stays behind.
        }
        leftOut.add(item + ", which has secrets");
        return Optional.empty();
    }

    private boolean isAllowed(String text, Stream<SecretReference> references) {
        return (extras.contains(Extra.SECRETS) || !SecretText.hasToken(text))
                && references.allMatch(one -> extras.contains(one.isOwn() ? Extra.SECRETS : Extra.SECRET_STORES));
    }

    List<String> leftOut() {
        return leftOut;
    }
}
