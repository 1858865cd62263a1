package dev.roster.console.layout;

import java.nio.charset.StandardCharsets;
import java.text.ChoiceFormat;
import java.text.Format;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/** The texts of the console: a file for each subject and language. */
public final class Texts {
    /** Names of the files. No key is in two of them. */
    static final List<String> SUBJECTS = List.of("frame", "refusals", "explorer", "overview", "inventory", "search",
            "services",
            "actions", "kubernetes",
            "loglevels", "routing",
            "configs", "delivery", "promotion",
            "editor", "table", "changes", "git", "namespaces", "coordination", "keys", "cluster", "datacenters",
            "audit", "canary", "activity", "apps",
            "access", "code", "flags", "stores", "secrets");
    static final String DIRECTORY = "dev/roster/console/texts/";
    private static final double[] ONE_AND_MORE = {1, ChoiceFormat.nextDouble(1)};

    private Texts() {}

    /** All of them. */
    public static MessageSource source() {
        ResourceBundleMessageSource messages = new ResourceBundleMessageSource() {
            @Override
            protected MessageFormat createMessageFormat(String text, @Nullable Locale locale) {
                return withPluralForZero(super.createMessageFormat(text, locale));
            }
        };
        messages.setBasenames(SUBJECTS.stream().map(DIRECTORY::concat).toArray(String[]::new));
        messages.setDefaultEncoding(StandardCharsets.UTF_8.name());
        messages.setFallbackToSystemLocale(false);
        messages.setAlwaysUseMessageFormat(true);
        return messages;
    }

    /** A choice gives numbers below its first limit the first form, so {@code 1#1 item|1<…} would show 0 as "1 item". */
    private static MessageFormat withPluralForZero(MessageFormat message) {
        for (Format format : message.getFormats()) {
            if (format instanceof ChoiceFormat choice && Arrays.equals(choice.getLimits(), ONE_AND_MORE)) {
                String one = (String) choice.getFormats()[0];
                String more = (String) choice.getFormats()[1];
                choice.setChoices(new double[]{0, ONE_AND_MORE[0], ONE_AND_MORE[1]}, new String[]{more, one, more});
            }
        }
        return message;
    }
}
