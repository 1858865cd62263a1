package dev.roster.server.api.config;

import dev.roster.api.rollout.RolloutSettings;
import dev.roster.api.rollout.RolloutSettingsRequest;
import dev.roster.api.rollout.RolloutStep;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.rollout.analysis.MetricQueries;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Manages how the changes of a namespace are rolled out. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/rollout-policy")
final class RolloutPolicyController {
    private final NamespaceRules rules;
    private final MetricQueries queries;
    private final ReadFence fence;

    RolloutPolicyController(NamespaceRules rules, MetricQueries queries, ReadFence fence) {
        this.queries = queries;
        this.rules = rules;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(Role.READER)
    ResponseEntity<RolloutSettings> get(Caller caller, @PathVariable String namespace, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        long revision = fence.await(options.linearizable(), options.minRevision());
        return respond(revision, rules.rolloutPolicy(caller, where));
    }

    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("config.set-rollout-policy")
    ResponseEntity<RolloutSettings> set(Caller caller, @PathVariable String namespace,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody RolloutSettingsRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        RolloutPolicy wanted = new RolloutPolicy(Boolean.TRUE.equals(request.automaticUndo()),
                Objects.requireNonNullElse(request.minRequests(), 0), Boolean.TRUE.equals(request.waitForCapacity()),
                Boolean.TRUE.equals(request.manualPromotion()),
                Objects.requireNonNullElse(request.deadline(), RolloutPolicy.DEFAULT.deadline()),
                Objects.requireNonNullElse(request.defaultSteps(), List.<RolloutStep>of()).stream()
                        .map(RolloutPolicyController::step).toList(),
                request.query(), request.dataQuery(), 0);
        caller.require(Role.ADMIN, AccessScope.of(where));
        queries.validate(where, wanted, rules.rolloutPolicy(caller, where));
        RolloutPolicy set = VersionTag.change(ifMatch, () -> rules.rolloutPolicy(caller, where).number(),
                seen -> rules.set(caller, where, seen == null ? 0 : seen, wanted));
        return respond(fence.current(), set);
    }

    private static RolloutPolicy.Step step(@Nullable RolloutStep sent) {
        if (sent == null || sent.percentage() == null) {
            throw new InvalidArgumentException("defaultSteps.percentage", null, "1 to 100");
        }
        return new RolloutPolicy.Step(sent.percentage(),
                Objects.requireNonNullElse(sent.bake(), RolloutPolicy.Step.DEFAULT_BAKE));
    }

    private static ResponseEntity<RolloutSettings> respond(long revision, RolloutPolicy policy) {
        ResponseEntity.BodyBuilder response = ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision));
        if (policy.number() > 0) {
            response.eTag(VersionTag.of(policy.number()));
        }
        return response.body(new RolloutSettings(policy.automaticUndo(), policy.minRequests(), policy.waitForCapacity(),
                policy.manualPromotion(), policy.deadline(),
                policy.defaultSteps().stream().map(step -> new RolloutStep(step.percentage(), step.bake())).toList(),
                policy.query(), policy.dataQuery(), policy.number()));
    }
}
