package dev.roster.server.api.config;

import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.effective.ApplicationVersions;
import dev.roster.server.config.effective.Comparison;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.Explanations;
import dev.roster.server.config.effective.Target;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows and compares the effective configuration of applications. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class EffectiveController {
    private static final int MAX_PREFIX_CHARACTERS = 200;

    /** Maximum number of Spring Boot versions listed. */
    private static final int MAX_VERSIONS = 20;

    private final EffectiveConfigs configs;
    private final ApplicationVersions versions;
    private final Explanations explanations;
    private final ReadFence fence;

    EffectiveController(EffectiveConfigs configs, ApplicationVersions versions, Explanations explanations,
            ReadFence fence) {
        this.explanations = explanations;
        this.configs = configs;
        this.versions = versions;
        this.fence = fence;
    }

    @GetMapping("/effective-config")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<EffectiveConfig> get(Caller caller, @PathVariable String namespace,
            @RequestParam String application, @RequestParam(defaultValue = "") String profiles,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(required = false) @Nullable String instance,
            @RequestParam(required = false) @Nullable String registryId,
            @RequestParam(required = false) @Nullable String address,
            @RequestParam(name = "label", required = false) @Nullable List<String> labels,
            @RequestParam(required = false) @Nullable String secrets,
            @RequestParam(required = false) @Nullable Instant at,
            @RequestParam(defaultValue = "false") boolean asWritten,
            @RequestParam(defaultValue = "false") boolean running, ReadOptions options) {
        SecretForm wanted = SecretParameter.read(secrets);
        Target target = new Target(new NamespaceName(namespace), application, profiles(profiles),
                ClientParameters.read("", instance, address, labels).withSubscriber(registryId));
        if (prefix.length() > MAX_PREFIX_CHARACTERS) {
            throw ProblemException.invalidArgument("prefix", prefix,
                    "at most " + MAX_PREFIX_CHARACTERS + " characters");
        }
        fence.await(options.linearizable(), options.minRevision());
        if (running) {
            if (at != null || asWritten) {
                throw ProblemException.invalidArgument("running", true, "a request without at and asWritten");
            }
            return explain(caller, target, instance, prefix, wanted);
        }
        dev.roster.server.config.effective.EffectiveConfig found = configs.get(caller, target, prefix, wanted, at,
                asWritten);
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(found.revision()))
                .body(EffectiveRecords.config(target, found, otherVersions(target), wanted, null));
    }

    private ResponseEntity<EffectiveConfig> explain(Caller caller, Target target, @Nullable String instance,
            String prefix, @Nullable SecretForm wanted) {
        Explanations.Explanation found = explanations.explain(caller, target, instance, prefix, wanted);
        if (!found.known()) {
            throw new ProblemException(ProblemReport.of(ProblemKind.CONFIG_NOT_FOUND, "Namespace " + target.namespace()
                    + " has no item, instance or account of an application " + target.application()
                    + ". For the shared items alone, ask for the application 'application'"));
        }
        if (instance != null && found.instances() == 0) {
            throw new ProblemException(ProblemReport.of(ProblemKind.INSTANCE_NOT_FOUND, "No report of an instance "
                    + instance + " of " + target.application()
                    + (target.profiles().isEmpty() ? "" : " with these profiles") + " is known"));
        }
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(found.config().revision()))
                .body(EffectiveRecords.config(found.target(), found.config(), otherVersions(target), wanted,
                        EffectiveRecords.running(found, wanted)));
    }

    /** Spring Boot versions of the instances whose rules may differ from the server's; patch releases do not. */
    private List<String> otherVersions(Target target) {
        String own = release(EffectiveConfigs.springBoot());
        return versions.springBoot(target.namespace(), target.application()).stream()
                .filter(version -> !release(version).equals(own)).limit(MAX_VERSIONS).toList();
    }

    private static String release(String version) {
        return version.substring(0, Math.max(version.lastIndexOf('.'), 0));
    }

    @GetMapping("/effective-config/comparison")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<ConfigComparison> compare(Caller caller, @PathVariable String namespace,
            @RequestParam String application, @RequestParam(defaultValue = "") String profiles,
            @RequestParam(required = false) @Nullable String toNamespace,
            @RequestParam(required = false) @Nullable String toProfiles,
            @RequestParam(required = false) @Nullable String instance,
            @RequestParam(required = false) @Nullable String address,
            @RequestParam(name = "label", required = false) @Nullable List<String> labels,
            @RequestParam(required = false) @Nullable String toInstance,
            @RequestParam(required = false) @Nullable String toAddress,
            @RequestParam(name = "toLabel", required = false) @Nullable List<String> toLabels,
            @RequestParam(defaultValue = "starter") String order,
            @RequestParam(required = false) @Nullable String secrets, ReadOptions options) {
        SecretForm wanted = SecretParameter.read(secrets);
        Target from = new Target(new NamespaceName(namespace), application, profiles(profiles),
                ClientParameters.read("", instance, address, labels));
        Target to = new Target(toNamespace == null ? from.namespace() : new NamespaceName(toNamespace), application,
                toProfiles == null ? from.profiles() : profiles(toProfiles),
                ClientParameters.read("to", toInstance, toAddress, toLabels));
        fence.await(options.linearizable(), options.minRevision());
        return answer(switch (order) {
            case "starter" -> configs.compare(caller, from, to, wanted);
            case "config-server" -> configs.compareClients(caller, from, to, wanted);
            default -> throw ProblemException.invalidArgument("order", order, "starter or config-server");
        }, wanted);
    }

    @GetMapping("/configs/{item}/comparison")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<ConfigComparison> compareVersions(Caller caller, @PathVariable String namespace,
            @PathVariable String item, @RequestParam(required = false) @Nullable Long from,
            @RequestParam(required = false) @Nullable Long to,
            @RequestParam(required = false) @Nullable String toNamespace,
            @RequestParam(required = false) @Nullable String toItem,
            @RequestParam(required = false) @Nullable String secrets, ReadOptions options) {
        SecretForm wanted = SecretParameter.read(secrets);
        ItemKey left = ConfigController.key(namespace, item);
        ItemKey right = new ItemKey(toNamespace == null ? left.namespace() : new NamespaceName(toNamespace),
                toItem == null ? left.name() : new ItemName(toItem));
        fence.await(options.linearizable(), options.minRevision());
        return answer(configs.compare(caller, left, version("from", from), right, version("to", to), wanted), wanted);
    }

    private static ResponseEntity<ConfigComparison> answer(Comparison comparison, @Nullable SecretForm wanted) {
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(comparison.revision()))
                .body(EffectiveRecords.comparison(comparison, wanted));
    }

    private static @Nullable Long version(String field, @Nullable Long version) {
        if (version != null && version < 1) {
            throw ProblemException.invalidArgument(field, version, "the number of a version, 1 or more");
        }
        return version;
    }

    static List<String> profiles(String profiles) {
        List<String> names = new ArrayList<>();
        if (!profiles.isBlank()) {
            for (String name : profiles.split(",", -1)) {
                names.add(name.strip());
            }
        }
        return names;
    }
}
