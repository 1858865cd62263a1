package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a document before it is published.
 *
 * @param publishable whether it would be accepted
 * @param findings violations of the item's schema and of its application's property metadata
 * @param hints content that Spring applications interpret unexpectedly, and new passwords in plain text
 * @param comparison the properties of the current version against those of the document, with secrets masked; null if they were
 *     not compared
 * @param overrides the changed properties that applications which read the item would not get
 * @param uncertainLines the lines of changed properties for which it is not known whether every such application gets them,
 *     because their document, or a later one that sets them, could not be evaluated
 * @param forecasts what the applications that read the item expect the changes to do
 * @param rejections the running clients that will reject a document; null if none is known
 * @param secrets advice about the passwords of the document; null if there is none
 * @param olderWarnings how many warnings are left out, because their lines are unchanged and had them before
 */
public record ConfigCheck(boolean publishable, List<ConfigFinding> findings, List<ConfigHint> hints,
        @Nullable ConfigComparison comparison, List<ConfigOverride> overrides, List<Integer> uncertainLines,
        List<PropertyForecast> forecasts, @Nullable List<ClientRejection> rejections,
        @Nullable SecretAdvice secrets, Integer olderWarnings) {

    public ConfigCheck {
        findings = List.copyOf(findings);
        hints = hints == null ? List.of() : List.copyOf(hints);
        overrides = overrides == null ? List.of() : List.copyOf(overrides);
        uncertainLines = uncertainLines == null ? List.of() : List.copyOf(uncertainLines);
        forecasts = forecasts == null ? List.of() : List.copyOf(forecasts);
        olderWarnings = olderWarnings == null ? 0 : olderWarnings;
    }

    /** Creates one without hints. */
    public ConfigCheck(boolean publishable, List<ConfigFinding> findings) {
        this(publishable, findings, List.of(), null, List.of(), List.of(), List.of(), null, null, 0);
    }
}
