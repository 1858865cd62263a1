package dev.roster.cli.config;

import dev.roster.api.config.ConfigHistoryPolicy;
import dev.roster.api.config.ConfigHistoryPolicyRequest;
import dev.roster.cli.command.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.json.JsonMapper;

/** Shows or sets the history policy of a namespace. */
@Command(name = "retention", description = "Shows or sets how many versions the items of a namespace keep.", footer = "%nExample: bin/roster config retention --namespace=staging --versions=10")
final class ConfigRetentionCommand implements Callable<String> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Option(names = "--versions", paramLabel = "NUMBER", description = "The versions that an item keeps, 2 to 1000.")
    private @Nullable Integer versions;

    @Option(names = "--days", paramLabel = "NUMBER", description = "How long versions are kept; 0 for no limit.")
    private @Nullable Integer days;

    @Override
    public String call() throws IOException, Refused {
        String path = config.path() + "/history-policy";
        ConfigHistoryPolicy policy = read(config.server.get(path));
        if (versions == null && days == null) {
            return describe(policy);
        }
        Duration age = days == null ? policy.maxAge() : days == 0 ? null : Duration.ofDays(days);
        var wanted = new ConfigHistoryPolicyRequest(Objects.requireNonNullElse(versions, policy.maxVersions()), age);
        return describe(
                read(config.server.replace(path, policy.number(), JsonMapper.shared().writeValueAsString(wanted))))
                + " This applies at an item's next version; 'config purge' applies it now.";
    }

    private static ConfigHistoryPolicy read(InputStream response) throws IOException {
        try (response) {
            return JsonMapper.shared().readValue(response, ConfigHistoryPolicy.class);
        }
    }

    private static String describe(ConfigHistoryPolicy policy) {
        Duration age = policy.maxAge();
        return "Each item keeps its last " + policy.maxVersions() + " versions"
                + (age == null ? "." : ", for " + age.toDays() + (age.toDays() == 1 ? " day." : " days."));
    }
}
