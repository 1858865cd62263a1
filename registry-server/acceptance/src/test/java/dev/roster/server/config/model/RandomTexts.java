package dev.roster.server.config.model;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.rollout.flags.FlagTexts;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Random;

/** Writes random documents as users do. Every password and every text of a gray release is new, so that it can be traced. */
final class RandomTexts {

    private final Random random;
    private final ConfigCenter center;
    private final ChangeModel model;
    private int last;

    RandomTexts(Random random, ConfigCenter center, ChangeModel model) {
        this.random = random;
        this.center = center;
        this.model = model;
    }

    static DocumentFormat format(String item) {
        return switch (item) {
            case "orders-eu" -> DocumentFormat.PROPERTIES;
            case "orders-notes" -> DocumentFormat.TEXT;
            case "roster.flags.orders" -> DocumentFormat.JSON;
            default -> DocumentFormat.YAML;
        };
    }

    private String password() {
        return "pw-" + ++last + "-x";
    }

    /** Returns a whole new document. */
    String fresh(String item, boolean withSecret) {
        int n = random.nextInt(4);
        return switch (item) {
            case "orders" -> "# Limits\nlimit: " + n + "\ndb:\n  user: shop\n"
                    + (withSecret ? "  password: \"{secret}" + password() + "\"\n" : "")
                    + (random.nextBoolean()
                            ? "---\nspring.config.activate.on-profile: eu\nhosts: [a, b" + n + "]\n"
                            : "");
            case "orders-eu" -> "limit=" + n + "\n" + (withSecret ? "db.password={secret}" + password() + "\n" : "");
            case "orders-notes" ->
                "limit " + n + "\n" + (withSecret ? "password {secret}" + password() + "{/secret}\n" : "");
            case "roster.flags.orders" ->
                "{\"flags\": {\"a\": " + flag(n) + ", \"b\": " + flag(random.nextInt(4)) + "}}";
            default -> n == 0 ? "rules: []\n" : "canary: {version: '" + n + "', steps: [5, 50], interval: 1h}\n";
        };
    }

    private String flag(int n) {
        return "{\"state\": \"" + (n == 0 ? "DISABLED" : "ENABLED") + "\", \"variants\": {\"on\": " + n
                + "}, \"defaultVariant\": \"on\"}";
    }

    /** Returns what a user makes of an item: a new text, or the one that they read, edited. */
    Publication next(Caller user, ItemKey item) {
        String name = item.name().value();
        Release current = center.view().findRelease(item).orElse(null);
        if (current == null || name.startsWith("roster.") || random.nextInt(4) == 0) {
            return new Publication(format(name),
                    fresh(name, !item.namespace().equals(ConfigCenter.REPO) && random.nextInt(4) > 0), null);
        }
        DocumentFormat format = current.entry().format();
        String read = user.readsSecrets(item.namespace()) ? center.plain(current) : current.content();
        return new Publication(format,
                format == DocumentFormat.TEXT ? read + "line " + ++last + "\n" : edited(format, read, current), null);
    }

    private String edited(DocumentFormat format, String read, Release current) {
        PropertyEdits text = PropertyEdits.of(format, read);
        String name = "extra.p" + random.nextInt(4);
        int choice = random.nextInt(10);
        if (choice < 2 && SecretText.hasToken(current.content())) {
            String password = password();
            if (choice == 0) {
                model.reveal(password);
            }
            return text.set(0, "db.password", choice == 0 ? SecretText.NOT_SECRET + password : password).content();
        }
        return (choice < 4 && text.documents().getFirst().properties().containsKey(name)
                ? text.delete(0, name)
                : text.set(0, name, Integer.toString(++last))).content();
    }

    /** Returns a text for a gray release. */
    Publication staged(Caller user, ItemKey item) {
        Publication next = next(user, item);
        return next.format() == DocumentFormat.JSON
                ? next.with(FlagTexts.edit(next.format(), next.content(), List.of("metadata"),
                        "{\"note\": \"gray-" + ++last + "-x\"}"))
                : next.with("# gray-" + ++last + "-x\n" + next.content());
    }
}
