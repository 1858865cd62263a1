package dev.roster.server.api.config;

import dev.roster.api.config.GitCheck;
import dev.roster.api.config.GitOutcome;
import dev.roster.api.config.GitSourceRequest;
import dev.roster.api.config.GitStatus;
import dev.roster.server.api.wire.GitRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.git.CheckoutChecks;
import dev.roster.server.config.git.CommitOutcomes;
import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitFetcher;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.git.GitWebhooks;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.OpenToAll;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Manages the Git source of a namespace. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/git")
final class GitController {
    private static final String SHA_256 = "sha256=";
    private static final String FETCH = "config.fetch-git";

    private final GitSources sources;
    private final GitFetcher fetcher;
    private final GitWebhooks webhooks;
    private final CommitOutcomes outcomes;
    private final CheckoutChecks checks;
    private final ReadFence fence;

    GitController(GitSources sources, GitFetcher fetcher, GitWebhooks webhooks, CommitOutcomes outcomes,
            CheckoutChecks checks, ReadFence fence) {
        this.checks = checks;
        this.outcomes = outcomes;
        this.sources = sources;
        this.fetcher = fetcher;
        this.webhooks = webhooks;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(Role.READER)
    ResponseEntity<GitStatus> get(Caller caller, @PathVariable String namespace, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        return answer(fence.await(options.linearizable(), options.minRevision()), caller, where);
    }

    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("config.follow-git")
    ResponseEntity<GitStatus> set(Caller caller, @PathVariable String namespace,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody GitSourceRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        Settings settings = GitRecords.settings(request, sources.isAllOrNothing(caller, where));
        GitCredentials.Update secrets = new GitCredentials.Update(request.password(), request.privateKey(),
                request.webhookSecret());
        return VersionTag.change(ifMatch,
                () -> sources.find(caller, where).map(one -> one.source().number()).orElse(null), seen -> {
                    sources.set(caller, where, seen == null ? 0 : seen, settings, secrets);
                    return answer(fence.current(), caller, where);
                });
    }

    @DeleteMapping
    @RequiresRole(Role.ADMIN)
    @Audited("config.unfollow-git")
    ResponseEntity<Void> remove(Caller caller, @PathVariable String namespace) {
        sources.remove(caller, new NamespaceName(namespace));
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(fence.current())).build();
    }

    @PostMapping("/fetch")
    @RequiresRole(Role.EDITOR)
    @Audited(FETCH)
    @Heavy
    ResponseEntity<GitStatus> fetch(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String confirm) {
        NamespaceName where = new NamespaceName(namespace);
        fetcher.fetch(caller, where, confirm);
        return answer(fence.current(), caller, where);
    }

    @PostMapping("/commits/{commit}/fetch")
    @RequiresRole(Role.READER)
    @Audited(FETCH)
    @Heavy
    ResponseEntity<GitOutcome> fetchCommit(Caller caller, @PathVariable String namespace, @PathVariable String commit) {
        GitOutcome outcome = GitRecords.outcome(outcomes.fetch(caller, new NamespaceName(namespace), commit));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(fence.current())).body(outcome);
    }

    @PostMapping(path = "/check", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.READER)
    @NotAudited(because = "it changes nothing")
    @Heavy
    GitCheck check(Caller caller, @PathVariable String namespace,
            @RequestBody(required = false) byte @Nullable [] body) {
        return GitRecords.check(checks.check(caller, new NamespaceName(namespace), body == null ? new byte[0] : body));
    }

    @PostMapping(path = "/webhook", consumes = {MediaType.APPLICATION_JSON_VALUE,
            MediaType.APPLICATION_OCTET_STREAM_VALUE})
    @OpenToAll(because = "hosts of repositories prove their calls with the secret of the webhook")
    @Audited(FETCH)
    ResponseEntity<Void> webhook(HttpServletRequest request, @PathVariable String namespace,
            @RequestHeader(name = "X-Hub-Signature-256", required = false) @Nullable String github,
            @RequestHeader(name = "X-Gitea-Signature", required = false) @Nullable String gitea,
            @RequestHeader(name = "X-Hub-Signature", required = false) @Nullable String bitbucket,
            @RequestHeader(name = "X-Gitlab-Token", required = false) @Nullable String gitlab,
            @RequestBody byte[] body) {
        // GitHub and Gitea send Bitbucket's header too, but with SHA-1.
        String signature = Stream.of(github, gitea, bitbucket).filter(Objects::nonNull).findFirst()
                .map(header -> header.startsWith(SHA_256) ? header.substring(SHA_256.length()) : header).orElse(null);
        NamespaceName where = new NamespaceName(namespace);
        if (!webhooks.verify(where, body, signature, gitlab)) {
            throw new ProblemException(ProblemReport.of(ProblemKind.UNAUTHENTICATED,
                    "The request does not match the namespace's webhook secret. Give the same secret to Roster and to the repository's host"));
        }
        // The caller is authenticated only from here on.
        Caller host = new Caller("(webhook)", Role.NONE, Caller.Means.NONE, request.getRemoteAddr(), null);
        AuditContext.begin(host, FETCH, Map.of("namespace", namespace), MDC.get("requestId"));
        webhooks.requestFetch(where);
        return ResponseEntity.noContent().build();
    }

    /** There is no entity tag: the state changes while the number of the settings stays. */
    private ResponseEntity<GitStatus> answer(long revision, Caller caller, NamespaceName namespace) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(GitRecords.status(sources.get(caller, namespace)));
    }
}
