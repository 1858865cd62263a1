package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.GitSources.SourceStatus;
import dev.roster.server.config.git.jgit.Clones;
import dev.roster.server.config.git.jgit.RemoteRules;
import dev.roster.server.config.gray.PlannedGrayReleases;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A store, a repository, and members that share both and have clones of their own. */
abstract class GitFixture {
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final Caller WITH_SECRETS = new Caller("orders", ADMIN.rights(), Caller.Means.TOKEN, "127.0.0.1", null,
            SecretsRight.EVERYWHERE, 0);
    static final NamespaceName HERE = NamespaceName.DEFAULT;
    static final GitCredentials.Update KEPT = new GitCredentials.Update(null, null, null);
    static final List<String> OWN_URLS = List.of("http://127.0.0.1:", "https://127.0.0.1:", "ssh://git@127.0.0.1:");
    static final Duration PATIENCE = Duration.ofMinutes(1);
    static final RemoteRules RULES = new RemoteRules(OWN_URLS, InetAddress::isLoopbackAddress, List::of, PATIENCE,
            8 << 20);

    @TempDir
    Path directory;

    final LocalStore local = new LocalStore();
    final GitHost host = new GitHost();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final GitMetrics metrics = new GitMetrics(meters);
    final LocalKeyWrapping wrapping = new LocalKeyWrapping(() -> List.of(new MasterKey(new byte[32])), () -> {},
            new SecureRandom());
    final MemorySecretStore remote = new MemorySecretStore(local);
    final SecretVault vault = new SecretVault(local.store, wrapping, new SecureRandom(), local.clock, meters)
            .with(remote.clients);
    final DeliveryReports reports = new DeliveryReports(local.store, "a", local.clock, meters);
    final Member member = new Member(RULES);

    final class Member {
        final GitAccess access;
        final GitSources sources;
        final ConfigReleases releases;
        final GitFetcher fetcher;

        Member(RemoteRules rules) {
            this(rules, local.store);
        }

        /** @param writing the store through which commits and edits are published */
        Member(RemoteRules rules, Store writing) {
            Clones clones = new Clones(() -> directory, rules, Thread.ofVirtual().factory());
            access = new GitAccess(clones, vault, PATIENCE);
            sources = new GitSources(local.store, vault, clones);
            releases = new ConfigReleases(writing, local.clock, meters, vault,
                    new GitEdits(local.store, access, metrics), null, new PlannedGrayReleases(reports), null);
            fetcher = new GitFetcher(writing, access, releases, new AuditLog(),
                    _ -> new PutKey(Key.of("audit"), Value.EMPTY), () -> 7, local.clock, metrics);
        }

        /** Fetches, and returns why nothing was published, or null. */
        Failure fetch() {
            fetcher.fetch(ADMIN, HERE, null);
            return standing().fetch().failure();
        }
    }

    @AfterEach
    void close() {
        host.close();
        local.close();
    }

    static Settings settings(String url, String folder, Edits edits, String... hostKeys) {
        return new Settings(new GitLocation(url, "main", folder, List.of("{application}")), "", List.of(hostKeys),
                Duration.ofMinutes(1), edits);
    }

    void set(Settings settings, GitCredentials.Update secrets) {
        member.sources.set(ADMIN, HERE, member.sources.find(ADMIN, HERE).map(one -> one.source().number()).orElse(0L),
                settings, secrets);
    }

    /** Follows the host from a first commit on, whose id it returns. */
    String follow(Edits edits, Map<String, String> files) {
        set(settings(host.httpUrl(), "", edits), KEPT);
        assertThat(push(files)).isNull();
        return host.head();
    }

    Failure push(Map<String, String> files) {
        host.commit(files);
        return member.fetch();
    }

    SourceStatus standing() {
        return member.sources.get(ADMIN, HERE);
    }

    static ItemKey item(String name) {
        return new ItemKey(HERE, new ItemName(name));
    }

    ReleaseEntry last(String name) {
        return new ConfigView(local.store.view()).findLast(item(name)).orElseThrow();
    }

    Map<String, String> items() {
        ConfigView view = new ConfigView(local.store.view());
        return view.itemKeys(HERE, null, _ -> true, 100).stream()
                .collect(Collectors.toMap(key -> key.name().value(), key -> view.getRelease(key).content()));
    }

    /** Publishes YAML in place of a version, 0 for none. */
    Release edit(String name, long version, String yaml) {
        return edit(member, name, version, yaml);
    }

    Release edit(Member by, String name, long version, String yaml) {
        return by.releases.publish(ADMIN, item(name), new Publication(DocumentFormat.YAML, yaml, "Raise it"),
                version == 0 ? new Expectation.Absent() : new Expectation.Version(version)).release();
    }

    /** Does something while the host's answer to the request of this number, from now on, is on its way. */
    void duringAnswer(int number, Runnable step) {
        AtomicInteger answers = new AtomicInteger();
        host.beforeAnswer(() -> {
            if (answers.incrementAndGet() == number) {
                step.run();
            }
        });
    }
}
