package dev.roster.spring.registration;

import dev.roster.internal.LocalHost;
import dev.roster.spring.discovery.InstanceMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.info.GitProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** Collects what an instance runs, for its metadata: version, commit, start time, profiles, host name and Java version. */
final class BuildFacts {

    /** The server's limit for a value of metadata. */
    private static final int MAX_CHARACTERS = 1024;

    private BuildFacts() {}

    /** Returns the facts that are known. */
    static Map<String, String> of(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        BuildProperties build = context.getBeanProvider(BuildProperties.class).getIfUnique();
        GitProperties git = context.getBeanProvider(GitProperties.class).getIfUnique();
        Map<String, String> facts = new LinkedHashMap<>();
        add(facts, InstanceMetadata.BUILD_VERSION, build == null ? null : build.getVersion());
        // Boot takes this from the manifest of the application's jar.
        add(facts, InstanceMetadata.BUILD_VERSION,
                environment.resolvePlaceholders("${spring.application.version:}"));
        add(facts, InstanceMetadata.COMMIT, git == null ? null : git.getShortCommitId());
        add(facts, InstanceMetadata.PROFILES, String.join(",", environment.getActiveProfiles()));
        add(facts, InstanceMetadata.START_TIME,
                Instant.ofEpochMilli(context.getStartupDate()).truncatedTo(ChronoUnit.SECONDS).toString());
        add(facts, LocalHost.METADATA, LocalHost.name());
        add(facts, InstanceMetadata.JAVA, System.getProperty("java.version"));
        return facts;
    }

    private static void add(Map<String, String> facts, String name, @Nullable String value) {
        if (value != null && !value.isBlank() && value.length() <= MAX_CHARACTERS
                && value.chars().noneMatch(Character::isISOControl)) {
            facts.putIfAbsent(name, value);
        }
    }
}
