package dev.roster.server.backup.schedule;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file name of a backup, such as {@code roster-20261226T020000.013Z-5f0c2a9e41b7-r184207.backup}. Names sort by
 * time.
 *
 * @param time when it was taken, to the millisecond
 * @param cluster the first twelve digits of the id of the cluster that it came from
 * @param revision its store revision
 */
public record BackupName(Instant time, String cluster, long revision) implements Comparable<BackupName> {

    /** The order in which one cluster's backups were taken, regardless of clock errors. */
    public static final Comparator<BackupName> BY_REVISION = Comparator.comparingLong(BackupName::revision)
            .thenComparing(BackupName::time);

    static final String PREFIX = "roster-";

    static final String EXTENSION = ".backup";

    private static final int CLUSTER_DIGITS = 12;
    private static final Pattern FORM = Pattern
            .compile("roster-(\\d{8}T\\d{6}\\.\\d{3}Z)-([0-9a-f]{12})-r(0|[1-9]\\d{0,17})\\.backup");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT).withZone(ZoneOffset.UTC);

    public BackupName {
        time = time.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Returns the short form of a cluster id that names use. */
    public static String shortId(String cluster) {
        String digits = cluster.replace("-", "");
        return digits.substring(0, Math.min(CLUSTER_DIGITS, digits.length()));
    }

    /** Parses a name; empty if it is not in Roster's format. */
    static Optional<BackupName> parse(String name) {
        Matcher parts = FORM.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BackupName(TIME.parse(parts.group(1), Instant::from), parts.group(2),
                    Long.parseLong(parts.group(3))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(BackupName other) {
        return Comparator.comparing(BackupName::time).thenComparingLong(BackupName::revision)
                .thenComparing(BackupName::cluster).compare(this, other);
    }

    @Override
    public String toString() {
        return PREFIX + TIME.format(time) + "-" + cluster + "-r" + revision + EXTENSION;
    }
}
