package dev.roster.console.activity;

import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.GrayEvent;
import dev.roster.api.config.HistoryEntry;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.api.overview.Activity;
import dev.roster.api.overview.ActivityEntry;
import dev.roster.api.overview.RecentChange;
import dev.roster.api.overview.RolloutEvent;
import dev.roster.api.overview.VersionEffect;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.InstanceChange;
import dev.roster.client.ApiCall;
import dev.roster.console.activity.ActivityRow.Line;
import dev.roster.console.flags.FlagSentences;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.ServerTexts;
import dev.roster.console.session.Rights;
import dev.roster.internal.CipherMask;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reads the timeline, and puts its entries into words. */
@Component
public class ActivityRows {
    static final String PATH = "/namespaces/{namespace}/activity";

    private static final int MAX_LINES = 3;

    private final MessageSource messages;
    private final FlagSentences flags;
    private final Moments moments;

    ActivityRows(MessageSource messages, FlagSentences flags, Moments moments) {
        this.messages = messages;
        this.flags = flags;
        this.moments = moments;
    }

    /**
     * Returns the latest entries.
     *
     * @param application null for those of the whole namespace
     */
    public List<ActivityRow> latest(Api api, Rights rights, String namespace, @Nullable String application, int limit) {
        return api.ask(ApiCall.get(PATH, namespace).query("application", application).query("limit", limit),
                Activity.class).entries().stream().map(entry -> of(entry, rights, namespace, application)).toList();
    }

    /** Returns the row of an entry. Its undo returns to the application, or without one to the namespace. */
    public ActivityRow of(ActivityEntry entry, Rights rights, String namespace, @Nullable String application) {
        String ns = entry.namespace();
        String name = entry.name();
        Address service = Address.of(ns, "services", name);
        RolloutEvent canary = entry.canary();
        HistoryEntry decision = entry.decision();
        if (canary != null) {
            String what = text("activity.canary." + (decision != null && canary.status().equals("running")
                    ? decision.kind()
                    : canary.status()), canary.version());
            what = decision == null
                    ? what
                    : text("activity.canary.at", what, Objects.requireNonNull(decision.step()),
                            Objects.requireNonNull(decision.percent()));
            return plain(entry, Address.of(ns, "services", name, "routing"), what, canary.cause(), canary.by());
        }
        ChangeSetSummary set = entry.changeSet();
        if (decision != null && set != null) {
            String said = decision.comment();
            return plain(entry, Address.of(ns, "changes", Long.toString(set.id())), text("decision." + decision.kind()),
                    said != null && decision.kind().equals("scheduled") ? moments.full(Instant.parse(said)) : said,
                    decision.by());
        }
        TemporaryLogLevel level = entry.logLevel();
        if (level != null) {
            boolean ended = level.state() == LogLevelState.ENDED;
            return plain(entry, service, text(ended ? "activity.log-level.ended" : "activity.log-level", level.logger(),
                    level.level(), Objects.requireNonNullElse(level.instance(), text("activity.log-level.all")),
                    Math.ceilDiv(level.duration().toSeconds(), 60)), ended ? null : level.reason(),
                    ended ? null : level.setBy());
        }
        List<String> rotated = entry.rotated();
        if (rotated != null) {
            List<Line> shown = rotated.stream().limit(MAX_LINES).map(one -> new Line(one, text("stores.rotated")))
                    .toList();
            return new ActivityRow(entry, Address.of(ns, "configs", name).toString(),
                    new Line(name, text("stores.rotation")), shown, rotated.size() - shown.size(), null, null, null);
        }
        RecentChange change = entry.change();
        if (change == null) {
            return plain(entry, Address.of(ns), text("activity.other"), null, null);
        }
        InstanceChange instance = change.instance();
        if (instance != null) {
            return ofInstances(entry, change.number(), instance);
        }
        HostMaintenance host = change.maintenance();
        if (host != null) {
            return plain(entry, Address.of(ns, "maintenance"), text("lately.maintenance"), host.reason(), host.by());
        }
        GrayEvent event = change.grayEvent();
        if (event != null) {
            return detailed(entry, Address.of(ns, "releases", name, Long.toString(change.number())),
                    text("activity.gray." + event.kind(), change.number(), event.step()), event.detail(), event.by(),
                    null);
        }
        return ofVersion(entry, Objects.requireNonNull(change.version()), rights,
                ns.equals(namespace) ? application : null);
    }

    private ActivityRow ofInstances(ActivityEntry entry, long count, InstanceChange last) {
        Address service = Address.of(entry.namespace(), "services", entry.name());
        if (entry.topic().equals("deployments")) {
            return plain(entry, service, text("activity.deployed", String.valueOf(last.version())), null, null);
        }
        if (entry.restarts() != null) {
            return plain(entry, service, text("activity.restarts", count), null, null);
        }
        String other = last.cause() == InstanceChange.Cause.UNHEALTHY ? last.check() : last.version();
        return plain(entry, service, text("lately.instances."
                + (last.kind() == InstanceChange.Kind.LEFT && last.cause() != null ? last.cause() : last.kind()),
                count, text("act.status." + last.status()), last.weight()),
                last.detail().isEmpty() ? other : last.detail(), last.by());
    }

    private ActivityRow ofVersion(ActivityEntry entry, ConfigVersion version, Rights rights,
            @Nullable String application) {
        String ns = entry.namespace();
        VersionEffect effect = entry.effect();
        Address link = effect == null || effect.previousVersion() == null
                || version.action() == ConfigVersion.Action.DELETED
                        ? Address.of(ns, "configs", entry.name(), "history")
                        : Address.of(ns, "configs", entry.name(), "compare").with("from", effect.previousVersion())
                                .with("to", version.version());
        Address undo = Address.of(ns, "undo").with("item", entry.name()).with("version", version.version()).with("from",
                application);
        ChangeSetSummary set = entry.changeSet();
        List<String> together = set == null ? null : set.items();
        if (set != null && together != null && together.size() > 1
                && rights.mayUndo(ns, together.toArray(String[]::new))) {
            undo = undo.with("changeSet", set.id());
        }
        String what = text("lately.version." + version.action(), version.version());
        Long undoes = entry.undoes();
        return detailed(entry, link, undoes == null ? what : text("activity.undoes", what, undoes),
                set == null ? version.comment() : set.title(), by(version),
                effect != null && !Boolean.TRUE.equals(entry.undone()) && rights.mayUndo(ns, entry.name())
                        ? undo.toString()
                        : null);
    }

    private String by(ConfigVersion version) {
        List<String> authors = version.writtenBy();
        return authors == null || authors.equals(List.of(version.publishedBy()))
                ? version.publishedBy()
                : version.publishedBy() + ", " + text("history.written-by", String.join(", ", authors));
    }

    private static ActivityRow plain(ActivityEntry entry, Address link, String text, @Nullable String note,
            @Nullable String by) {
        return new ActivityRow(entry, link.toString(), new Line(entry.name(), text), List.of(), 0, note, by, null);
    }

    private ActivityRow detailed(ActivityEntry entry, Address link, String text, @Nullable String note, String by,
            @Nullable String undo) {
        VersionEffect effect = entry.effect();
        List<Line> lines = List.of();
        int count = 0;
        if (effect != null) {
            lines = entry.topic().equals("flags")
                    ? ofFlags("activity.flag.", effect.flagsBefore(), effect.flagsAfter())
                    : effect.values().stream()
                            .map(one -> line("activity.value.", one.name(), one.before(), one.after())).toList();
            count = Math.max(effect.count(), lines.size());
        }
        List<Line> shown = lines.stream().limit(MAX_LINES).toList();
        return new ActivityRow(entry, link.toString(), new Line(title(entry.name()), text), shown, count - shown.size(),
                note, by, undo);
    }

    /** Returns the name of an item as users know it. */
    String title(String item) {
        return new ServerTexts(messages).item(item);
    }

    List<Line> ofFlags(String prefix, @Nullable String before, @Nullable String after) {
        return flags.changes(before, after).stream().sorted(Comparator.comparing(one -> one.before() == null))
                .map(one -> line(prefix, one.flag(), one.before(), one.after()))
                .toList();
    }

    private Line line(String prefix, String name, @Nullable String before, @Nullable String after) {
        if (Stream.of(before, after).anyMatch(value -> value != null && value.contains(CipherMask.MASK))) {
            prefix = "activity.secret.";
        } else if (before != null && before.equals(after)) {
            return new Line(name, text("activity.other"));
        }
        String kind = after == null ? "removed" : "changed";
        return new Line(name, text(prefix + (before == null ? "added" : kind), value(before), value(after)));
    }

    private String value(@Nullable String value) {
        return value == null || value.isBlank() ? text("activity.value.empty") : value;
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
