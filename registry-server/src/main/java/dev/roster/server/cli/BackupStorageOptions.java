package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.backup.schedule.Archive;
import dev.roster.server.backup.schedule.Disk;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.settings.BackupPlace;
import dev.roster.server.settings.BackupProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options for backup storage. Secrets are not options, since other users can read a command line. */
final class BackupStorageOptions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Option(names = "--s3-endpoint", paramLabel = "ADDRESS", scope = ScopeType.INHERIT, description = "The S3 endpoint. Default: Amazon S3.")
    private @Nullable String endpoint;

    @Option(names = "--s3-region", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The bucket's region. Default: AWS_REGION or us-east-1.")
    private @Nullable String region;

    @Option(names = "--s3-path-style", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", scope = ScopeType.INHERIT, description = "Name the bucket in the path, not in the host; true with --s3-endpoint.")
    private @Nullable Boolean pathStyle;

    @Option(names = "--s3-ca-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "Trusted CA certificates (PEM) for the S3 endpoint.")
    private @Nullable Path caFile;

    @Option(names = "--s3-credentials-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "As ~/.aws/credentials, in place of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
    private @Nullable Path credentialsFile;

    /**
     * Opens the backups at a location.
     *
     * @param option the option that names the location
     */
    Archive open(String option, @Nullable String place, StagingDirectory bench) throws Refused {
        if (place == null || place.isBlank()) {
            throw new Refused(
                    "Specify the backup location: " + option + "=FOLDER or " + option + "=s3://bucket/prefix.");
        }
        try {
            BackupProperties.S3 s3 = new BackupProperties.S3(endpoint, region, pathStyle, caFile, TIMEOUT,
                    credentialsFile,
                    null, null, null);
            return new Archive(new BackupPlace(s3, System.getenv(), name -> name.equals("to") ? option : "--s3-" + name)
                    .open(place, Disk.UNGUARDED, InstantSource.system()), bench);
        } catch (IllegalArgumentException e) {
            throw new Refused(Archive.explain(e));
        }
    }
}
