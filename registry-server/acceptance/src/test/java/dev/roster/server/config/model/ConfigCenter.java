package dev.roster.server.config.model;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.config.SealedVersions;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.apollo.ApolloNamespaces;
import dev.roster.server.config.apollo.ApolloReleases;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSetReviews;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.changeset.ScheduledPublications;
import dev.roster.server.config.changeset.SealedDrafts;
import dev.roster.server.config.changeset.WorkingCopies;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitAccess;
import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitEdits;
import dev.roster.server.config.git.GitFetcher;
import dev.roster.server.config.git.GitFiles;
import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.GitMetrics;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.git.SealedSources;
import dev.roster.server.config.git.jgit.Clones;
import dev.roster.server.config.git.jgit.RemoteRules;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.PlannedGrayReleases;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.promotion.Promotions;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.transfer.ConfigImports;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Restores;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.restore.RestoreRules;
import dev.roster.server.rollout.analysis.MetricQueries;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.rollout.canary.CanaryDriver;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.canary.InstanceReturns;
import dev.roster.server.rollout.canary.StepJudge;
import dev.roster.server.rollout.canary.StepSamples;
import dev.roster.server.rollout.flags.FlagSwitch;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AccountAuthenticator;
import dev.roster.server.security.Accounts;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.security.Blocks;
import dev.roster.server.security.Caller;
import dev.roster.server.security.CallerResolver;
import dev.roster.server.security.ConsoleSessions;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Grant;
import dev.roster.server.security.PasswordHasher;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.StoreAuthenticator;
import dev.roster.server.security.Tokens;
import dev.roster.server.security.UsedTokens;
import dev.roster.server.security.UserName;
import dev.roster.server.security.Users;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All features that write configuration, wired as in the server. Unlike the server it has no HTTP, its store is in memory and
 * not replicated, its callers' rights are fixed, and its jobs run only when a test says so.
 */
final class ConfigCenter implements AutoCloseable {

    static final NamespaceName STAGE = new NamespaceName("stage");
    static final NamespaceName PROD = new NamespaceName("prod");
    static final NamespaceName REPO = new NamespaceName("repo");
    static final List<NamespaceName> NAMESPACES = List.of(STAGE, PROD, REPO);

    static final Caller ADMIN = caller("root", Rights.of(Role.ADMIN), SecretsRight.EVERYWHERE);
    static final Caller ON_CALL = caller("pager", granted(Grant.onCall(Role.EDITOR, null)), SecretsRight.NONE);
    static final List<Caller> EDITORS = List.of(caller("ann", Rights.of(Role.EDITOR), SecretsRight.EVERYWHERE),
            caller("bob", Rights.of(Role.EDITOR), SecretsRight.NONE),
            caller("cid", granted(Grant.owning(Role.EDITOR, "orders")), SecretsRight.EVERYWHERE));

    final LocalStore local = new LocalStore();
    final Store store = local.store;
    final GitHost host = new GitHost();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final SecureRandom random = new SecureRandom();
    private final AuditStamp stamp = _ -> new Operation.PutKey(Key.of("audit"), Value.EMPTY);
    private final KeyWrapping wrapping = new LocalKeyWrapping(() -> List.of(new MasterKey(new byte[32])), () -> {},
            random);
    private final SecretVault vault = new SecretVault(store, wrapping, random, local.clock, meters);
    final ConfigSecrets secrets = new ConfigSecrets(vault);
    final KeyRotation rotation = new KeyRotation(store, vault, wrapping,
            List.of(new SealedVersions(), new SealedDrafts(), new SealedSources()), local.clock);
    final Users users = new Users(store, new PasswordHasher(random, 1), local.clock);
    final ChangeSets sets = new ChangeSets(store, local.clock, vault);
    final ChangeSetReviews reviews = new ChangeSetReviews(store, local.clock);
    final Emergencies emergencies = new Emergencies(store, local.clock);
    final Promotions promotions = new Promotions(store, new EffectiveConfigs(store, secrets), sets, vault,
            Upstream.NONE, null, local.clock);
    final ConfigReleases releases;
    final ChangeSetPublisher publisher;
    final ScheduledPublications schedule;
    final GrayReleases grays;
    final FlagSwitch flags;
    final Undos undos;
    final ConfigImports imports;
    final NacosPublisher nacos;
    final ApolloNamespaces apollo;
    final ApolloReleases apolloReleases;
    final GitFetcher fetcher;
    final GitSources sources;
    final Tokens tokens = new Tokens(store, random, local.clock);
    final Blocks blocks;
    final Canaries canaries;
    final CanaryDriver canaryDriver;
    final Restores restores;

    ConfigCenter(Path directory, Edits edits) {
        Clones clones = new Clones(() -> directory,
                new RemoteRules(List.of("http://127.0.0.1:"), InetAddress::isLoopbackAddress,
                        List::of, Duration.ofMinutes(1), 8 << 20),
                Thread.ofVirtual().factory());
        GitAccess access = new GitAccess(clones, vault, Duration.ofMinutes(1));
        GitMetrics metrics = new GitMetrics(meters);
        DeliveryReports reports = new DeliveryReports(store, "one", local.clock, meters);
        releases = new ConfigReleases(store, local.clock, meters, vault, new GitEdits(store, access, metrics), null,
                new PlannedGrayReleases(reports), null);
        publisher = new ChangeSetPublisher(store, releases, local.clock);
        schedule = new ScheduledPublications(publisher, Reauthorization.open(), new AuditLog(), Runnable::run,
                local.clock, meters);
        grays = new GrayReleases(store, releases, publisher, reports,
                local.clock);
        flags = new FlagSwitch(store, releases, grays, local.clock);
        undos = new Undos(store, releases, sets, local.clock);
        imports = new ConfigImports(store, releases, sets, vault, new GitFiles(), stamp, random::nextLong, meters);
        nacos = new NacosPublisher(releases, new NacosItems(store, secrets), new NacosBetas(releases, grays));
        WorkingCopies copies = new WorkingCopies(store, sets, publisher, local.clock, "Apollo");
        apollo = new ApolloNamespaces(store, copies, PROD);
        apolloReleases = new ApolloReleases(store, copies, releases, PROD);
        fetcher = new GitFetcher(store, access, releases, new AuditLog(), stamp, random::nextLong, local.clock,
                metrics);
        restores = new Restores(store, local.clock, directory, new RestoreRules(store, vault));
        ConsoleSessions sessions = new ConsoleSessions(store, tokens, new AuditLog(), local.clock);
        blocks = new Blocks(store, new Accounts(store, sessions, List.of()), sessions, local.clock);
        Peers alone = new Alone();
        StepJudge judge = new StepJudge(new StepSamples(store, alone, _ -> true, local.clock),
                new ServedRequests(store, new RequestHistory(alone, _ -> true, local.clock), CanaryState::runs, alone,
                        _ -> true, local.clock),
                new InstanceReturns(store, local.clock), new LostConnections(local.clock),
                new InstanceHistory(store, local.clock), new MetricQueries((_, _) -> {
                    throw new AssertionError("no plan has a query");
                }, Duration.ZERO, local.clock, Runnable::run), local.clock);
        canaries = new Canaries(store, judge, local.clock);
        canaryDriver = new CanaryDriver(store, canaries, judge, new Stalls(local.clock), local.clock, new AuditLog(),
                meters);
        Stream.concat(Stream.of(ADMIN, ON_CALL), EDITORS.stream()).forEach(this::createUser);
        NAMESPACES.forEach(namespace -> vault.seal(store.view(), new SecretPlace(namespace, "first"),
                DocumentFormat.PROPERTIES, "a={secret}b"));
        new NamespaceRules(store).set(ADMIN, PROD, 0, new NamespaceRules.ReviewRules(true, 1, false, 0));
        sources = new GitSources(store, vault, clones);
        sources.set(ADMIN, REPO, 0, new GitSource.Settings(
                new GitLocation(host.httpUrl(), "main", "", List.of()), "", List.of(), Duration.ofMinutes(1), edits),
                new GitCredentials.Update(null, null, null));
    }

    private static Caller caller(String name, Rights rights, SecretsRight secrets) {
        return new Caller(name, rights, Caller.Means.PASSWORD, "127.0.0.1", null, secrets, 0);
    }

    private static Rights granted(Grant grant) {
        return Rights.of(Role.NONE,
                NAMESPACES.stream().collect(Collectors.toMap(namespace -> namespace, _ -> List.of(grant))));
    }

    void createUser(Caller user) {
        var _ = users.put(ADMIN, new UserName(user.name()), user.rights().highest(), "correct horse battery");
    }

    ConfigView view() {
        return new ConfigView(store.view());
    }

    String plain(Release release) {
        return secrets.show(release, SecretForm.PLAIN).content();
    }

    byte[] backup() {
        return restores.backup();
    }

    void restore(byte[] backup) {
        var _ = restores.restore(backup);
    }

    /** Returns whether the server would let someone in. */
    boolean admits(Credentials credentials) {
        try {
            CallerResolver callers = new CallerResolver(store, local.clock, new UsedTokens(store, local.clock, meters));
            var _ = new AccountAuthenticator(
                    new StoreAuthenticator(store, callers, new PasswordHasher(random, 1), new AuditLog(), random,
                            local.clock, _ -> {}, 1, () -> true),
                    store, callers, local.clock).authenticate(credentials, "127.0.0.1");
            return true;
        } catch (AccessException e) {
            return false;
        }
    }

    private static final class Alone implements Peers {
        @Override
        public String self() {
            return "one";
        }

        @Override
        public Set<String> others() {
            return Set.of();
        }

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {}

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            throw new AssertionError("there is no member " + member);
        }
    }

    @Override
    public void close() {
        host.close();
        local.close();
    }
}
