package dev.roster.server.manifest;

import dev.roster.server.config.git.FileFilter;
import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Git sources. Manifests only name their secrets. A run without any secrets keeps the stored ones, so that a drift check
 * needs none.
 */
record GitMapper(GitSources sources) implements SectionMapper {

    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
    private static final String PASSWORD = "passwordFrom";
    private static final String PRIVATE_KEY = "privateKeyFrom";
    private static final String WEBHOOK = "webhookSecretFrom";

    @Override
    public Optional<Object> find(Caller caller, ObjectId id) {
        return source(caller, id).map(one -> form(id, one.settings(), one.hasPassword(), one.hasWebhook()));
    }

    @Override
    public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
        value.allowOnly("url", "branch", "folder", "searchPaths", "include", "exclude", "pollInterval", "edits",
                "allOrNothing", "tagsAndCommits", "username", "hostKeys", PASSWORD, PRIVATE_KEY, WEBHOOK);
        Settings settings = settings(value);
        Optional<GitSource> stored = source(caller, id);
        Optional<GitSource> sameUrl = stored
                .filter(one -> one.settings().location().url().equals(settings.location().url()));
        GitCredentials.Update secrets = new GitCredentials.Update(
                SecretName.resolve(value, PASSWORD, sameUrl.filter(GitSource::hasPassword).isPresent(), context),
                // Without a key of its own, the source keeps the one that the server generated.
                value.find(PRIVATE_KEY).isEmpty()
                        ? null
                        : SecretName.resolve(value, PRIVATE_KEY, sameUrl.isPresent(), context),
                SecretName.resolve(value, WEBHOOK, stored.filter(GitSource::hasWebhook).isPresent(), context));
        Object form = form(id, settings, value.find(PASSWORD).isPresent(), value.find(WEBHOOK).isPresent());
        boolean untouched = context.secrets().isEmpty() && find(caller, id).equals(Optional.of(form));
        return new Desired(form, !untouched && sources.check(caller, id.namespace(), settings, secrets),
                () -> sources.set(caller, id.namespace(), stored.map(GitSource::number).orElse(0L), settings, secrets));
    }

    @Override
    public void delete(Caller caller, ObjectId id) {
        sources.remove(caller, id.namespace());
    }

    private Optional<GitSource> source(Caller caller, ObjectId id) {
        return sources.find(caller, id.namespace()).map(GitSources.SourceStatus::source);
    }

    private static Settings settings(YamlValue value) {
        GitLocation location = new GitLocation(value.get("url", YamlValue::text, ""),
                value.get("branch", YamlValue::text, "main"),
                value.get("folder", YamlValue::text, ""), paths(value, "searchPaths"),
                new FileFilter(paths(value, "include"), paths(value, "exclude")));
        return new Settings(location, value.get("username", YamlValue::text, ""),
                value.get("hostKeys", YamlValue::texts, List.of()),
                value.get("pollInterval", YamlValue::duration, POLL_INTERVAL),
                value.get("edits", field -> field.choice(Edits.class), Edits.REFUSE),
                value.get("allOrNothing", YamlValue::flag, false), value.get("tagsAndCommits", YamlValue::flag, false));
    }

    /** Splits at commas, as the API does. */
    private static List<String> paths(YamlValue value, String field) {
        return value.get(field, YamlValue::texts, List.<String>of()).stream()
                .flatMap(paths -> Stream.of(paths.split(",", -1)))
                .map(String::strip).filter(path -> !path.isEmpty()).toList();
    }

    private static Object form(ObjectId id, Settings settings, boolean hasPassword, boolean hasWebhook) {
        GitLocation location = settings.location();
        return new ExportedForm().with("url", location.url(), null).with("branch", location.branch(), "main")
                .with("folder", location.folder(), "").with("searchPaths", location.searchPaths(), List.of())
                .with("include", location.filter().include(), List.of())
                .with("exclude", location.filter().exclude(), List.of())
                .with("pollInterval", settings.pollInterval(), POLL_INTERVAL)
                .with("edits", settings.edits(), Edits.REFUSE)
                .with("allOrNothing", settings.allOrNothing(), false)
                .with("tagsAndCommits", settings.tagsAndCommits(), false)
                .with("username", settings.username(), "").with("hostKeys", settings.hostKeys(), List.of())
                .with(PASSWORD, hasPassword ? new SecretName(id.ns() + "-git-password") : null, null)
                .with(WEBHOOK, hasWebhook ? new SecretName(id.ns() + "-git-webhook") : null, null).build();
    }
}
