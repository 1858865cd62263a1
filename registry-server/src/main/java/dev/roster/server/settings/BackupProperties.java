package dev.roster.server.settings;

import dev.roster.server.argument.Secret;
import dev.roster.server.backup.schedule.BackupPlan;
import dev.roster.server.backup.schedule.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.support.CronExpression;

/**
 * Backups that the cluster takes by itself.
 *
 * @param schedule Backup schedule: a five-field cron expression in UTC, such as {@code 0 2 * * *}; a macro such as
 *     {@code @daily}; or an interval such as {@code 6h}. If unset, backups run only on request.
 * @param to Backup destination: a folder, or {@code s3://bucket/prefix}. If unset, the server stores no backups.
 * @param keep How many of the newest verified backups stay, from 1 to 10,000.
 * @param keepFor Backups younger than this stay as well.
 * @param s3 How a bucket is reached.
 */
@ConfigurationProperties(value = "roster.backup", ignoreUnknownFields = false)
public record BackupProperties(@Nullable String schedule, @Nullable String to, @DefaultValue("7") int keep,
        @DefaultValue("0s") Duration keepFor, @DefaultValue S3 s3) {

    private static final int CRON_FIELDS = 5;
    private static final Duration LONGEST = Duration.ofDays(36_500);

    public BackupProperties {
        schedule = given(schedule);
        to = given(to);
        if (keep < 1 || keep > Retention.MAX_COUNT) {
            throw new IllegalArgumentException(
                    "roster.backup.keep is " + keep + ", expected 1 to " + Retention.MAX_COUNT);
        }
        if (!keepFor.isZero() && (keepFor.toMinutes() < 1 || keepFor.compareTo(LONGEST) > 0)) {
            throw new IllegalArgumentException("roster.backup.keep-for is " + keepFor
                    + ", expected 0, or 1 minute to 36500 days. Write the unit, such as 30d: a number alone means milliseconds");
        }
        if (schedule != null) {
            var _ = times(schedule);
            if (to == null) {
                throw new IllegalArgumentException(
                        "roster.backup.schedule is set, but not where backups go. Set roster.backup.to to a folder or s3://bucket/prefix");
            }
        }
    }

    /**
     * S3, or a service that speaks its protocol.
     *
     * @param endpoint Address of the service, such as {@code https://storage.example.org:9000}; by default Amazon's in the region.
     * @param region Region of the bucket; by default that of {@code AWS_REGION}, or else {@code us-east-1}.
     * @param pathStyle Whether the bucket is named in the path, and not in the host; by default it is with an endpoint of your own.
     * @param caFile CA certificates (PEM) to trust; by default the JDK's truststore.
     * @param timeout Maximum time that a request may make no progress, from 1 second to 10 minutes.
     * @param credentialsFile File in the form of {@code ~/.aws/credentials}, whose profile {@code default} is read for each request.
     * @param accessKeyId Id of the access key. Without it and the file, the variables {@code AWS_ACCESS_KEY_ID},
     *     {@code AWS_SECRET_ACCESS_KEY} and {@code AWS_SESSION_TOKEN} are used, or else the pod's IAM role (IRSA,
     *     EKS Pod Identity).
     * @param secretAccessKey Secret access key.
     * @param sessionToken Session token of a temporary access key.
     */
    public record S3(@Nullable String endpoint, @Nullable String region, @Nullable Boolean pathStyle,
            @Nullable Path caFile, @DefaultValue("30s") Duration timeout, @Nullable Path credentialsFile,
            @Nullable String accessKeyId, @Nullable Secret secretAccessKey, @Nullable Secret sessionToken) {

        public S3 {
            endpoint = given(endpoint);
            region = given(region);
            accessKeyId = given(accessKeyId);
        }
    }

    private static @Nullable String given(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    /** Returns when backups are taken and how many stay. */
    public BackupPlan plan() {
        return new BackupPlan(schedule == null ? null : new BackupPlan.Schedule(schedule, times(schedule)),
                new Retention(keep, keepFor));
    }

    private static UnaryOperator<Instant> times(String schedule) {
        try {
            return schedule.matches("\\d+[smhd]") ? every(DurationStyle.SIMPLE.parse(schedule)) : cron(schedule);
        } catch (IllegalArgumentException e) {
            // Without its cause, which Spring Boot would report in its place.
            throw new IllegalArgumentException("roster.backup.schedule is '" + schedule
                    + "', expected five fields as in a crontab (0 2 * * *), a word such as @daily, or an interval such as 6h: "
                    + e.getMessage());
        }
    }

    /** Counted from midnight of 1970, so that all members come to the same times. */
    private static UnaryOperator<Instant> every(Duration interval) {
        long seconds = interval.toSeconds();
        if (seconds < 1 || interval.toDays() > 366) {
            throw new IllegalArgumentException("it is not between 1s and 366d");
        }
        return after -> Instant.ofEpochSecond((Math.floorDiv(after.getEpochSecond(), seconds) + 1) * seconds);
    }

    private static UnaryOperator<Instant> cron(String schedule) {
        String[] fields = schedule.split("\\s+", -1);
        if (!schedule.startsWith("@")) {
            if (fields.length != CRON_FIELDS) {
                throw new IllegalArgumentException(
                        "it has " + fields.length + (fields.length == 1 ? " field" : " fields"));
            }
            // A crontab takes either of the two, Spring both.
            if (!fields[2].matches("\\*.*|\\?") && !fields[4].matches("\\*.*|\\?")) {
                throw new IllegalArgumentException("it names both days of the month and days of the week");
            }
        }
        CronExpression cron = CronExpression
                .parse(schedule.startsWith("@") ? schedule : "0 " + String.join(" ", fields));
        if (cron.next(Instant.EPOCH.atZone(ZoneOffset.UTC)) == null) {
            throw new IllegalArgumentException("that day never comes");
        }
        return after -> Objects.requireNonNull(cron.next(after.atZone(ZoneOffset.UTC))).toInstant();
    }
}
