package dev.roster.console.editor;

import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.ConfigOverride;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyForecast;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Predicts what changing a property does in the item's clients. The evidence is what each client reported after the
 * property's last change, else its application's forecast, and the items that override it.
 * Without evidence the effect is unknown.
 */
final class Forecast {
    /** The suffix of a later document in a comparison, and list indexes: clients report a list as a whole. */
    private static final Pattern SUFFIX = Pattern.compile("\\[\\d+].*| #\\d+$");
    private static final int MAX_REASONS = 3;

    /** How a client names an overriding item, which the user may have no access to. */
    private static final String BY_ITEM = "set by item '";

    private final ItemClients clients;
    private final ConfigCheck check;
    private final Phrases phrases;
    private final List<Map<String, PropertyReport>> reports = new ArrayList<>();

    /** The most urgent comes first. */
    enum Kind {
        RESTART, OVERRIDDEN, UNKNOWN, LIVE, UNUSED
    }

    /** @param detail the evidence, in sentences */
    record Effect(Kind kind, String label, String detail) {
        /** Returns the class of its mark. Only what all clients have reported is green. */
        public String style() {
            return switch (kind) {
                case RESTART, OVERRIDDEN -> "warning";
                case UNKNOWN, UNUSED -> "starting";
                case LIVE -> "up";
            };
        }
    }

    /** @param forecast whether it is expected, as opposed to observed */
    private record Evidence(Kind kind, @Nullable String reason, boolean forecast) {
        Evidence(Kind kind, @Nullable String reason) {
            this(kind, reason, false);
        }
    }

    Forecast(ItemClients clients, ConfigCheck check, Phrases phrases) {
        this.clients = clients;
        this.check = check;
        this.phrases = phrases;
        for (ItemClient client : clients.named()) {
            Map<String, PropertyReport> byName = new HashMap<>();
            Objects.requireNonNullElse(client.properties(), List.<PropertyReport>of())
                    .forEach(report -> byName.putIfAbsent(identity(report.name()), report));
            reports.add(byName);
        }
    }

    private static String identity(String name) {
        return Positions.relaxed(SUFFIX.matcher(name).replaceFirst(""));
    }

    Effect ifAccepted(ConfigDifference difference) {
        int total = Math.max(clients.clients(), reports.size());
        if (total == 0) {
            return new Effect(Kind.UNKNOWN, phrases.message("effect.UNKNOWN"), phrases.message("effect.no-clients"));
        }
        List<ConfigOverride> ofProperty = check.overrides().stream().filter(one -> difference.to() != null
                && one.line() == difference.to().line()
                && (difference.name().equals(one.name()) || difference.name().startsWith(one.name() + " #"))).toList();
        String identity = identity(difference.name());
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        Map<Kind, Set<String>> reasons = new EnumMap<>(Kind.class);
        Set<Kind> expected = EnumSet.noneOf(Kind.class);
        Map<String, PropertyForecast> forecasts = new HashMap<>();
        check.forecasts().stream().filter(one -> one.name().equals(difference.name()))
                .forEach(one -> forecasts.put(one.application(), one));
        for (int i = 0; i < reports.size(); i++) {
            ItemClient client = clients.named().get(i);
            Evidence evidence = evidence(client, reports.get(i).get(identity), forecasts.get(client.application()),
                    ofProperty, difference.to());
            if (evidence.forecast && (evidence.kind == Kind.LIVE || evidence.kind == Kind.RESTART)) {
                expected.add(evidence.kind);
            }
            counts.merge(evidence.kind, 1, Integer::sum);
            if (evidence.reason != null) {
                reasons.computeIfAbsent(evidence.kind, _ -> new LinkedHashSet<>()).add(evidence.reason);
            }
        }
        if (total > reports.size()) {
            counts.merge(Kind.UNKNOWN, total - reports.size(), Integer::sum);
        }
        List<String> sentences = new ArrayList<>();
        counts.forEach((kind, count) -> {
            List<String> some = reasons.getOrDefault(kind, Set.of()).stream().limit(MAX_REASONS).toList();
            sentences
                    .add(phrases.message("effect." + kind + (expected.contains(kind) ? ".expected" : ".clients"), count,
                            some.isEmpty() ? "" : phrases.message("effect.reasons", String.join("; ", some))));
        });
        Kind kind = Collections.min(counts.keySet());
        return new Effect(kind, label(kind, counts, total), String.join(" ", sentences));
    }

    private String label(Kind kind, Map<Kind, Integer> counts, int total) {
        int overridden = counts.getOrDefault(Kind.OVERRIDDEN, 0);
        if (kind == Kind.OVERRIDDEN && overridden < total) {
            return phrases.message("effect.OVERRIDDEN.some", overridden, total);
        }
        int live = counts.getOrDefault(Kind.LIVE, 0);
        return kind == Kind.UNKNOWN && live > 0
                ? phrases.message("effect.LIVE.some", live, total)
                : phrases.message("effect." + kind);
    }

    /** @param to the new value, null if the property is removed */
    private Evidence evidence(ItemClient client, @Nullable PropertyReport report, @Nullable PropertyForecast forecast,
            List<ConfigOverride> ofProperty, @Nullable PropertyOrigin to) {
        for (ConfigOverride override : ofProperty) {
            if (override.application().equals(client.application()) && override.profiles().equals(client.profiles())) {
                String item = override.byItem();
                return item == null
                        ? new Evidence(Kind.UNUSED, phrases.message("effect.inactive"))
                        : new Evidence(Kind.OVERRIDDEN, phrases.message("effect.by-item", item,
                                Objects.requireNonNullElse(override.byLine(), 1)));
            }
        }
        if (forecast != null && (report == null ? listsAllOverrides(client) : isNoEvidence(report))) {
            return evidence(forecast.state(), forecast.detail(), to, true);
        }
        if (report == null) {
            return new Evidence(Kind.UNKNOWN,
                    phrases.message(client.properties() == null ? "effect.no-states" : "effect.no-report"));
        }
        return evidence(report.state(), report.detail(), to, false);
    }

    /** The list of a client may be cut, after the most urgent states. */
    private static boolean listsAllOverrides(ItemClient client) {
        List<PropertyReport> listed = client.properties();
        return listed != null && (Objects.equals(client.propertyCount(), listed.size())
                || listed.stream().anyMatch(one -> one.state().compareTo(PropertyState.OVERRIDDEN) > 0));
    }

    private static boolean isNoEvidence(PropertyReport report) {
        return report.state() == PropertyState.REJECTED
                || (report.state() == PropertyState.IN_EFFECT && report.detail() != null);
    }

    private Evidence evidence(PropertyState state, @Nullable String detail, @Nullable PropertyOrigin to,
            boolean forecast) {
        if (state == PropertyState.IN_EFFECT && (to == null || check.uncertainLines().contains(to.line()))) {
            return new Evidence(Kind.UNKNOWN, phrases.message(to == null ? "effect.removed" : "effect.not-evaluated"));
        }
        return new Evidence(switch (state) {
            case NEEDS_RESTART -> Kind.RESTART;
            case OVERRIDDEN -> Kind.OVERRIDDEN;
            case NOT_USED -> Kind.UNUSED;
            // With a detail, it is in effect only because it has its startup value again.
            case IN_EFFECT -> detail == null ? Kind.LIVE : Kind.UNKNOWN;
            case REJECTED, UNKNOWN -> Kind.UNKNOWN;
        }, detail != null && detail.startsWith(BY_ITEM) ? phrases.message("effect.by-other-item") : detail, forecast);
    }
}
