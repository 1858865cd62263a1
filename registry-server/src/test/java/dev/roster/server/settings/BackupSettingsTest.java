package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.backup.s3.S3Credentials;
import dev.roster.server.backup.schedule.Disk;
import dev.roster.server.backup.schedule.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Nothing here makes a request. */
class BackupSettingsTest {
    private static final Map<String, String> KEYS = Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "hush");

    private static BackupProperties bind(String settings) {
        Map<String, String> values = new HashMap<>();
        Stream.of(settings.split(";")).map(setting -> setting.split("=", 2))
                .forEach(pair -> values.put("roster.backup." + pair[0], pair[1]));
        return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("roster.backup",
                BackupProperties.class);
    }

    private static Storage open(String settings, Map<String, String> environment) {
        BackupProperties properties = bind(settings);
        return new BackupPlace(properties.s3(), environment, name -> name).open(properties.to(), Disk.UNGUARDED,
                InstantSource.system());
    }

    @ParameterizedTest
    @CsvSource({"0 2 * * *, 2026-12-27T02:00:00Z", "*/15 * * * *, 2026-12-26T02:15:00Z",
            "30 3 * * MON, 2026-12-28T03:30:00Z",
            "@daily, 2026-12-27T00:00:00Z", "6h, 2026-12-26T06:00:00Z", "2h, 2026-12-26T04:00:00Z"})
    void findsTheNextTime(String schedule, Instant next) {
        assertThat(bind("to=b;schedule=" + schedule).plan().schedule().next()
                .apply(Instant.parse("2026-12-26T02:00:00.4Z")))
                .isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schedule=@daily                                  | Set roster.backup.to
            to=b;schedule=nightly                            | 1 field
            to=b;schedule=0 25 * * *                         | roster.backup.schedule is '0 25 * * *'
            to=b;schedule=0 0 30 2 *                         | never comes
            to=b;schedule=0 0 1 * MON                        | both days of the month and days of the week
            to=b;schedule=0s                                 | not between 1s and 366d
            to=b;keep=0                                      | roster.backup.keep is 0
            to=b;keep-for=-1d                                | roster.backup.keep-for is
            to=b;keep-for=30                                 | Write the unit, such as 30d
            to=b;keep-for=59s                                | expected 0, or 1 minute to 36500 days
            to=b;schedule=30                                 | an interval such as 6h
            to=s3://bucket;s3.timeout=30                     | expected 1 second to 10 minutes
            to=gs://bucket                                   | expected a folder, or s3://bucket/prefix
            to=s3:/bucket                                    | expected a folder, or s3://bucket/prefix
            to=s3://bucket/a/../b                            | expected a folder, or s3://bucket/prefix
            to=s3://id:hush@bucket                           | an address with credentials
            to=bucket/a;s3.endpoint=https://h                | is the folder bucket/a
            to=s3://bucket;s3.endpoint=h:9000                | expected https://host
            to=s3://bucket;s3.endpoint=https://id:hush@h     | an address with credentials
            to=s3://bucket;s3.region=eu/1                    | region is eu/1
            to=s3://bucket;s3.timeout=0s                     | timeout is
            to=s3://bucket;s3.secret-access-key=hush         | Set either both
            to=s3://bucket;s3.access-key-id=i;s3.secret-access-key=hushé | secret access key of S3
            to=s3://bucket;s3.credentials-file=none          | none is not there
            to=s3://bucket;s3.ca-file=pom.xml                | expected a file with certificates
            to=s3://bucket;s3.endpoint=http://127.0.0.1;s3.path-style=false | bucket.127.0.0.1 is not a host name
            """)
    void saysWhatIsWrongAndShowsNoSecret(String settings, String message) {
        assertThatThrownBy(() -> open(settings, KEYS)).hasStackTraceContaining(message)
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("hush"));
    }

    @EnableConfigurationProperties(BackupProperties.class)
    static class Bound {}

    @Test
    void refusesASettingThatItDoesNotKnow() {
        new ApplicationContextRunner().withUserConfiguration(Bound.class)
                .withPropertyValues("roster.backup.to=b", "roster.backup.keep-days=90")
                .run(context -> assertThat(context).getFailure().rootCause()
                        .hasMessageContaining("roster.backup.keep-days"));
    }

    @Test
    void looksForCredentialsNowhereElse() {
        assertThat(open("to=s3://bucket/a b/", KEYS).location()).isEqualTo("s3://bucket/a b");
        assertThatThrownBy(() -> open("to=s3://bucket", Map.of())).hasMessageStartingWith("There are no credentials")
                .hasMessageContaining("IRSA or Pod Identity");
    }

    @Test
    void prefersStaticKeysToTheRoleOfThePod() {
        // Incomplete, so that it fails if it is looked at.
        Map<String, String> environment = new HashMap<>(Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", "token"));
        assertThatThrownBy(() -> open("to=s3://bucket", environment)).hasMessageContaining("AWS_ROLE_ARN");

        assertThat(open("to=s3://bucket;s3.access-key-id=id;s3.secret-access-key=key", environment).location())
                .isEqualTo("s3://bucket");
        environment.putAll(KEYS);
        assertThat(open("to=s3://bucket", environment).location()).isEqualTo("s3://bucket");
    }

    @Test
    void readsTheDefaultProfileOfAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("credentials"), """
                [default]
                # rotated every night
                aws_access_key_id = id
                aws_secret_access_key=a/b+c=
                [other]
                aws_access_key_id = other
                aws_session_token = other
                """);

        assertThat(S3Credentials.read(file)).isEqualTo(new S3Credentials("id", "a/b+c=", null)).hasToString("***");
    }
}
