package dev.roster.console.audit;

import dev.roster.api.security.AuditRecord;
import dev.roster.api.security.AuditRecordChange;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.layout.Address;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An entry as the timeline shows it.
 *
 * @param time of the day, in the user's zone
 * @param subject what it was done to, in a few names
 * @param path of the page of that thing, null if there is none
 * @param changes the first of them, in brief
 * @param reason what the caller gave as one
 * @param details all else that the entry has, a line each, by the names of the API
 */
record AuditRow(AuditRecord entry, String time, String subject, @Nullable String path,
        List<AuditRecordChange> changes, int moreChanges, @Nullable String reason, boolean refused, String details) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final int SHOWN_CHANGES = 3;

    /** Hashes of documents and counts of changes, which only the details show. */
    private static final Pattern BOOKKEEPING = Pattern.compile(", sha256 \\p{XDigit}+|^number \\d+, ");

    private static final Pattern ISO_DURATION = Pattern.compile("\\bPT((?:[\\d.]+[HMS])+)\\b");
    /** A refused request may have named anything; only what can be a name becomes a link. */
    private static final Pattern NAME = Pattern.compile("\\w[\\w.:@-]*");

    /** Parts of a target that name the thing, from the wide to the narrow. */
    private static final List<String> NAMING = List.of("namespace", "changeSet", "service", "item", "set", "flag",
            "name", "host",
            "key", "end", "prefix", "lease", "user", "account", "group",
            "application", "holder", "member", "id", "version", "description");

    static AuditRow of(AuditRecord entry, ZoneId zone) {
        List<AuditRecordChange> changes = changes(entry);
        return new AuditRow(entry, TIME.format(entry.at().atZone(zone)),
                subject(entry),
                path(entry), changes.stream().limit(SHOWN_CHANGES).map(AuditRow::brief).toList(),
                Math.max(0, changes.size() - SHOWN_CHANGES), reason(entry),
                !entry.outcome().equals("done"), details(entry));
    }

    private static String subject(AuditRecord entry) {
        Map<String, String> names = new HashMap<>(entry.target());
        names.computeIfPresent("flag", (_, segment) -> FlagSet.fromSegment(segment));
        return NAMING.stream().map(names::get).filter(Objects::nonNull).collect(Collectors.joining(" / "));
    }

    /** What tells it apart from other entries with the same action; empty if nothing does. */
    public String step() {
        return AuditStep.of(entry);
    }

    /** Whether it only stopped to ask for a confirmation. */
    public boolean asked() {
        return entry.outcome().equals("confirmation-required");
    }

    /** Whether it failed in a way that leaves open whether it was done. */
    public boolean unknown() {
        return entry.outcome().equals("outcome-unknown") || entry.outcome().equals("internal-error");
    }

    /** How many writes by a foreign protocol it sums up; 0 if it tells of one of its own. */
    public long summed() {
        String count = entry.target().getOrDefault("count", "");
        return count.matches("[0-9]{1,18}") ? Long.parseLong(count) : 0;
    }

    /** The reason why a session ended is a code, which the name of the step already says. */
    private static @Nullable String reason(AuditRecord entry) {
        return AuditStep.of(entry).equals(entry.target().get("reason")) ? null : entry.target().get("reason");
    }

    /** What became of what. Entries about instances have it in their target. */
    static List<AuditRecordChange> changes(AuditRecord entry) {
        String before = entry.target().get("before");
        String after = entry.target().get("after");
        return before == null || after == null
                ? entry.changes()
                : List.of(new AuditRecordChange(entry.target().getOrDefault("id", ""), before, after));
    }

    /** Of two lists of the same facts it leaves those that differ: {@code up, weight 1 → draining, weight 1} loses the weight. */
    private static AuditRecordChange brief(AuditRecordChange change) {
        String before = readable(change.before());
        String after = readable(change.after());
        String[] was = before.split(", ", -1);
        String[] is = after.split(", ", -1);
        boolean comparable = was.length == is.length && !before.equals(after) && !(before + after).contains("[");
        return comparable
                ? new AuditRecordChange(change.what(), differing(was, is), differing(is, was))
                : new AuditRecordChange(change.what(), before, after);
    }

    /** Stored entries have the API's form of a status or duration, and those of earlier releases a wrong plural. */
    private static String readable(String state) {
        String facts = ISO_DURATION.matcher(BOOKKEEPING.matcher(state).replaceAll(""))
                .replaceAll(found -> found.group(1).toLowerCase(Locale.ROOT));
        return state.startsWith("number ")
                ? facts.replace("in_review", "in review").replace(", 1 drafts", ", 1 draft")
                : facts;
    }

    private static String differing(String[] facts, String[] others) {
        return IntStream.range(0, facts.length).filter(at -> !facts[at].equals(others[at])).mapToObj(at -> facts[at])
                .collect(Collectors.joining(", "));
    }

    private static @Nullable String path(AuditRecord entry) {
        Map<String, String> names = new HashMap<>(entry.target());
        names.values().removeIf(name -> !NAME.matcher(name).matches());
        if (!names.containsKey("namespace")) {
            return null;
        }
        String here = "/console/ns/" + names.get("namespace");
        String kind = entry.action().split("\\.", 2)[0];
        if (names.containsKey("changeSet")) {
            return here + "/changes/" + names.get("changeSet");
        }
        if (names.containsKey("item")) {
            return here + "/configs/" + names.get("item") + "/history";
        }
        if (names.containsKey("service")) {
            return here + "/services/" + names.get("service");
        }
        return switch (kind) {
            case "key" -> Address.of(names.get("namespace"), "keys").with("tree", names.get("tree"))
                    .with("key", entry.target().get("key")).with("prefix", entry.target().get("prefix")).toString();
            case "flag" -> Address.of(names.get("namespace"), "flags").with("set", names.get("set")).toString();
            case "host" -> here + "/maintenance";
            case "lock", "election", "semaphore", "barrier", "queue", "counter" -> names.containsKey("name")
                    ? here + "/coordination/" + kind + "s/" + names.get("name")
                    : null;
            default -> null;
        };
    }

    private static String details(AuditRecord entry) {
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("action", entry.action());
        new TreeMap<>(entry.target()).forEach((name, value) -> facts.put("target." + name, value));
        entry.changes().forEach(change -> facts.put(change.what(), change.before() + " → " + change.after()));
        facts.put("allowedBy", entry.allowedBy());
        facts.put("address", entry.address());
        facts.put("token", entry.token());
        facts.put("member", entry.member());
        facts.put("requestId", entry.requestId());
        facts.put("revision", entry.revision());
        facts.put("hash", entry.hash());
        // No value may begin a line of its own, which would look like another field.
        return facts.entrySet().stream().filter(fact -> fact.getValue() != null)
                .map(fact -> (fact.getKey() + ": " + fact.getValue()).lines().collect(Collectors.joining(" ")))
                .collect(Collectors.joining("\n"));
    }
}
