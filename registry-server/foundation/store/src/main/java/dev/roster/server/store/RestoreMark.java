package dev.roster.server.store;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the last restore of a backup has recorded. Backups exclude it.
 *
 * <p>Format 1 is the id of the backup. Format 2 adds, after spaces, its number, the time in milliseconds and the floor.
 *
 * @param backup the id of the backup; empty if there was no restore
 * @param revision the store revision of the restore
 * @param at when it happened; the epoch if that is not known
 * @param versionFloor a number above all {@link Numbers} that the restore may have lost; 0 if not known
 */
public record RestoreMark(String backup, long revision, Instant at, long versionFloor) {

    public static final Key KEY = Key.of("cluster/restore/done");

    private static final RestoreMark NONE = new RestoreMark("", 0, Instant.EPOCH, 0);
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    /** The end of a version's key. Real numbers are small, so a damaged key cannot make the floor overflow. */
    private static final Pattern VERSION = Pattern.compile("/(00\\p{XDigit}{14})$");

    /** For the writes between reading the last mark and the restore. */
    private static final int MARGIN = 1000;

    public static RestoreMark read(ReadView view) {
        return view.find(KEY).map(stored -> {
            String[] fields = stored.value().utf8().split(" ", -1);
            long revision = stored.modified().value();
            return fields.length == 1
                    ? new RestoreMark(fields[0], revision, Instant.EPOCH, 0)
                    : new RestoreMark(fields[0], revision, Instant.ofEpochMilli(Long.parseLong(fields[2])),
                            Long.parseLong(fields[3]));
        }).orElse(NONE);
    }

    /**
     * Returns the value for a restore that replaces this view. Each version took a revision here. What another cluster did
     * after the backup is unknown, so the floor also grows by one per millisecond, which soon outruns what its own restores have added.
     *
     * @param highest the highest item version in the backup, which earlier restores can have put ahead of the clock
     * @param taken the time of the backup
     */
    public static Value next(ReadView view, String backup, Instant now, long highest, Instant taken) {
        RestoreMark last = read(view);
        long here = last.versionFloor + view.revision().value() - last.revision;
        long there = highest + Math.max(0, Duration.between(taken, now).toMillis());
        long floor = Math.max(Duration.between(ORIGIN, now).toMillis(), Math.max(here, there) + MARGIN);
        return Value.of(backup + " 2 " + now.toEpochMilli() + " " + floor);
    }

    /** Returns the number of the item version that a key holds, 0 for any other key. */
    public static long versionOf(Key key) {
        if (!key.startsWith(ImageFile.COLD_PREFIX)) {
            return 0;
        }
        Matcher number = VERSION.matcher(key.utf8());
        return number.find() ? HexFormat.fromHexDigitsToLong(number.group(1)) : 0;
    }
}
