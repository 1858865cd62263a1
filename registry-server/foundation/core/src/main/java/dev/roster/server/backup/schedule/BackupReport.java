package dev.roster.server.backup.schedule;

import dev.roster.server.backup.schedule.KeptBackup.Condition;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's view of its cluster's backups. Members exchange it.
 *
 * @param location the storage location
 * @param waitingSince since when the schedule has been active, as far as members remember
 * @param newest when the newest verified one was taken, null if there is none
 * @param lastRun the last attempt, null if no member that runs remembers one
 * @param runningSince the start of this member's running attempt, null if there is none
 * @param requested whether a requested backup has not started yet
 * @param stock the last listing of the storage
 */
public record BackupReport(String location, Instant waitingSince, @Nullable Instant newest, @Nullable Run lastRun,
        @Nullable Instant runningSince, boolean requested, Stock stock) {

    private static final int VERSION = 1;

    /**
     * An attempt.
     *
     * @param member the member that ran it
     * @param backup name of the verified backup, null if it has failed
     * @param problem why it failed, or else problems with older backups; null if there were none
     * @param failures how many have failed in a row, this one included
     */
    public record Run(String member, Instant began, Instant ended, @Nullable String backup, @Nullable String problem,
            int failures) {}

    /**
     * The backups of this cluster in the storage.
     *
     * @param member the member that listed them, null if none has; each member may have its own folder
     * @param problem why later listings failed, null if they did not
     * @param newest the newest {@value #MAX_NAMED}, the newest first
     * @param counts how many there are of each condition
     */
    public record Stock(@Nullable String member, @Nullable String problem, List<KeptBackup> newest,
            Map<Condition, Integer> counts) {

        /** As many as fit into a message between members. */
        static final int MAX_NAMED = 100;

        static final Stock UNKNOWN = new Stock(null, null, List.of(), Map.of());

        static Stock of(List<KeptBackup> all, String member) {
            Map<Condition, Integer> counts = new EnumMap<>(Condition.class);
            all.forEach(backup -> counts.merge(backup.condition(), 1, Integer::sum));
            return new Stock(member, null, all.stream().limit(MAX_NAMED).toList(), counts);
        }

        Stock failing(String why) {
            return new Stock(member, why, newest, counts);
        }

        /** Returns how many there are of a condition. */
        public int count(Condition condition) {
            return counts.getOrDefault(condition, 0);
        }
    }

    byte[] encode() {
        ValueWriter out = new ValueWriter(VERSION).text(location).instant(waitingSince).optionalInstant(newest)
                .flag(lastRun != null);
        if (lastRun != null) {
            out.text(lastRun.member()).instant(lastRun.began()).instant(lastRun.ended()).optionalText(lastRun.backup())
                    .optionalText(lastRun.problem()).number(lastRun.failures());
        }
        out.optionalInstant(runningSince).flag(requested).optionalText(stock.member()).optionalText(stock.problem())
                .count(stock.newest().size());
        for (KeptBackup backup : stock.newest()) {
            out.instant(backup.name().time()).text(backup.name().cluster()).number(backup.name().revision())
                    .number(backup.bytes()).choice(backup.condition()).optionalInstant(backup.checked());
        }
        out.count(stock.counts().size());
        stock.counts().forEach((condition, count) -> out.choice(condition).number(count));
        return out.toBytes();
    }

    /** Ignores what follows the known fields, so that later versions may add some. */
    static BackupReport decode(byte[] message) {
        ValueReader in = new ValueReader(message, VERSION);
        return new BackupReport(in.text("location"), in.instant("waitingSince"), in.optionalInstant("newest"),
                in.flag("hasRun") ? readRun(in) : null, in.optionalInstant("runningSince"), in.flag("requested"),
                readStock(in));
    }

    private static Run readRun(ValueReader in) {
        return new Run(in.text("member"), in.instant("began"), in.instant("ended"), in.optionalText("backup"),
                in.optionalText("problem"), (int) in.number("failures"));
    }

    private static Stock readStock(ValueReader in) {
        String member = in.optionalText("member");
        String problem = in.optionalText("problem");
        List<KeptBackup> newest = new ArrayList<>();
        for (int left = in.count("backups"); left > 0; left--) {
            newest.add(new KeptBackup(new BackupName(in.instant("time"), in.text("cluster"), in.number("revision")),
                    in.number("bytes"), in.choice("condition", Condition.class), in.optionalInstant("checked")));
        }
        Map<Condition, Integer> counts = new EnumMap<>(Condition.class);
        for (int left = in.count("counts"); left > 0; left--) {
            counts.put(in.choice("condition", Condition.class), (int) in.number("count"));
        }
        return new Stock(member, problem, List.copyOf(newest), counts);
    }
}
