package dev.roster.console.services;

import dev.roster.api.config.DeniedItems;
import dev.roster.api.registry.Check;
import dev.roster.api.registry.CheckStatus;
import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.IgnoredSettings;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOrigin;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.StatusSource;
import dev.roster.routing.InstanceLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An instance as pages show it: its status, and why it has it. */
public record InstanceRow(Instance instance) {
    /** Of the output of a check, in a row. The page of the instance has all of it. */
    private static final int MAX_DETAIL_CHARACTERS = 120;
    private static final String BY_OPERATOR = "act.why.by";

    /**
     * Why an instance is not simply up.
     *
     * @param key of the text, which takes {@code argument}; empty for a check
     * @param check the check that does not pass, null if it is something else
     * @param detail what the check or the operator said, possibly empty
     */
    public record Reason(String key, Object argument, @Nullable String check, String detail) {
        /** The key of the text for this user. */
        public String keyFor(String reader) {
            return key.equals(BY_OPERATOR) && argument.equals(reader) ? "act.why.you" : key;
        }

        /** What follows the text or the name of the check. */
        public String rest() {
            if (check != null && detail.codePointCount(0, detail.length()) > MAX_DETAIL_CHARACTERS) {
                return ": " + detail.substring(0, detail.offsetByCodePoints(0, MAX_DETAIL_CHARACTERS)) + "…";
            }
            return detail.isEmpty() ? "" : ": " + detail;
        }
    }

    /** What decides the status first, then what else is not as usual. Empty for one that is simply up. */
    public List<Reason> reasons() {
        List<Reason> reasons = new ArrayList<>();
        HostMaintenance maintenance = instance.maintenance();
        InstanceOverride word = instance.override();
        StatusSource source = instance.statusSource();
        List<FailingIndicator> failing = instance.failing();
        if (maintenance != null) {
            reasons.add(new Reason("act.why.host", maintenance.by(), null, maintenance.reason()));
        } else if (source == StatusSource.OVERRIDDEN && word != null) {
            reasons.add(new Reason(BY_OPERATOR, word.by(), null, word.reason()));
        } else if (source == StatusSource.FLAPPING) {
            reasons.add(new Reason("act.why.flapping", instance.statusChanges(), null, ""));
        } else if (source == StatusSource.REGISTERED && instance.status() != InstanceStatus.UP && failing == null) {
            reasons.add(new Reason("act.why.own", "", null, ""));
        }
        if (instance.silentSince() != null) {
            reasons.add(new Reason("act.why.silent", "", null, ""));
        }
        if (word != null && word.status() != null && !word.status().isHealthy() && instance.status().isHealthy()) {
            reasons.add(new Reason("act.why.suspended", word.by(), null, word.reason()));
        }
        if (failing != null) {
            failing.forEach(indicator -> reasons
                    .add(new Reason("", "", indicator.name(), Objects.requireNonNullElse(indicator.message(), ""))));
        }
        instance.checks().stream().filter(check -> check.status() != CheckStatus.PASSING)
                .max(Comparator.comparing(Check::status))
                .ifPresent(check -> reasons.add(new Reason("", "", check.id(), check.output())));
        List<String> denied = DeniedItems.in(instance.metadata());
        if (!denied.isEmpty()) {
            reasons.add(new Reason("denied.reason", String.join(", ", denied), null, ""));
        }
        Map<String, String> ignored = IgnoredSettings.in(instance.metadata());
        if (!ignored.isEmpty()) {
            reasons.add(new Reason("ignored.reason", ignored.size(), null, ""));
        }
        if (word != null && word.weight() != null) {
            reasons.add(
                    new Reason("act.why.weight", instance.weight(), null, word.status() == null ? word.reason() : ""));
        } else if (instance.weight() != 1) {
            reasons.add(new Reason("act.weight.of", instance.weight(), null, ""));
        }
        return reasons;
    }

    /** The failing indicators of the instances that callers get all the same, separated by commas; empty if none. */
    static String offeredDespite(List<Instance> instances) {
        return instances.stream().filter(one -> one.lastResort() != null)
                .flatMap(one -> Stream.ofNullable(one.failing())).flatMap(List::stream).map(FailingIndicator::name)
                .distinct().sorted().limit(FailingIndicator.MAX_INDICATORS).collect(Collectors.joining(", "));
    }

    /** The class of its status mark. */
    public String mark() {
        return mark(instance.status());
    }

    static String mark(InstanceStatus status) {
        return status == InstanceStatus.OUT_OF_SERVICE ? "out" : InstanceFilter.label(status);
    }

    /** The key of the word for its status. */
    public String word() {
        return "act.status." + instance.status();
    }

    /** Host and port; an IPv6 host in brackets. */
    public String address() {
        return (instance.host().contains(":") ? "[" + instance.host() + "]" : instance.host()) + ":" + instance.port();
    }

    /** The details of its origin and the metadata that only the origin holds, ordered by name. */
    public List<Map.Entry<String, String>> originEntries() {
        InstanceOrigin origin = instance.origin();
        return origin == null
                ? List.of()
                : Stream.concat(origin.details().entrySet().stream(), origin.metadata().entrySet().stream())
                        .sorted(Map.Entry.comparingByKey()).toList();
    }

    /** Whether it is down or warns, and no operator has decided so. */
    boolean needsAttention() {
        return (instance.status() == InstanceStatus.DOWN || instance.status() == InstanceStatus.WARNING
                || (instance.status() == InstanceStatus.UP && !(DeniedItems.in(instance.metadata()).isEmpty()
                        && IgnoredSettings.in(instance.metadata()).isEmpty())))
                && instance.statusSource() != StatusSource.OVERRIDDEN;
    }

    /** Where it stands in a list: what needs somebody, then what is so on purpose, then what is well. */
    int rank() {
        if (needsAttention()) {
            return instance.status().isHealthy() ? 1 : 0;
        }
        return instance.status() != InstanceStatus.UP ? 2 : instance.override() != null ? 3 : 4;
    }

    /** Returns the version as routing sees it, which may come from the metadata. */
    public @Nullable String version() {
        return InstanceLabels.of(instance).version();
    }
}
