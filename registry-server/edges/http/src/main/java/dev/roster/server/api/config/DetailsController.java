package dev.roster.server.api.config;

import dev.roster.api.config.ConfigDetails;
import dev.roster.api.config.ConfigDetailsRequest;
import dev.roster.api.config.ConfigHistoryPolicy;
import dev.roster.api.config.ConfigHistoryPolicyRequest;
import dev.roster.api.config.ConfigLabelsRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.RequiresRole;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Manages the labels, owner and description of items, and the history policy of a namespace. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class DetailsController {
    private final ItemNotes notes;
    private final HistoryPolicies policies;

    DetailsController(ItemNotes notes, HistoryPolicies policies) {
        this.notes = notes;
        this.policies = policies;
    }

    @GetMapping("/configs/{item}/details")
    @RequiresRole(Role.READER)
    ResponseEntity<ConfigDetails> getDetails(Caller caller, @PathVariable String namespace, @PathVariable String item) {
        return answer(notes.get(caller, ConfigController.key(namespace, item)));
    }

    @PutMapping(path = "/configs/{item}/details", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("config.set-details")
    ResponseEntity<ConfigDetails> setDetails(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody ConfigDetailsRequest request) {
        Map<String, String> labels = request.labels();
        ItemDetails wanted = new ItemDetails(new TreeMap<>(labels == null ? Map.of() : labels), request.owner(),
                request.description(), 0);
        ItemKey key = ConfigController.key(namespace, item);
        ItemDetails set = VersionTag.change(ifMatch, () -> notes.get(caller, key).number(),
                seen -> notes.set(caller, key, seen == null ? 0 : seen, wanted,
                        Emergency.of(caller, key.namespace(), request.emergency(), 0)));
        return answer(set);
    }

    @PostMapping(path = "/config-labels", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("config.set-details")
    ResponseEntity<Void> addLabels(Caller caller, @PathVariable String namespace,
            @RequestBody ConfigLabelsRequest request) {
        Map<String, Map<String, String>> items = request.items();
        if (items == null || items.size() > ChangePlan.MAX_CHANGES) {
            throw ProblemException.invalidArgument("items", null, "up to " + ChangePlan.MAX_CHANGES + " items");
        }
        items.forEach((item, added) -> {
            ItemKey key = ConfigController.key(namespace, item);
            ItemDetails now = notes.get(caller, key);
            TreeMap<String, String> labels = new TreeMap<>(now.labels());
            labels.putAll(added);
            notes.set(caller, key, now.number(), new ItemDetails(labels, now.owner(), now.description(), 0));
        });
        return ResponseEntity.noContent().build();
    }

    @GetMapping("/history-policy")
    @RequiresRole(Role.READER)
    ResponseEntity<ConfigHistoryPolicy> getPolicy(Caller caller, @PathVariable String namespace) {
        return answer(policies.get(caller, new NamespaceName(namespace)));
    }

    @PutMapping(path = "/history-policy", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited(value = "config.set-history-policy", priority = WritePriority.MAKING_ROOM)
    ResponseEntity<ConfigHistoryPolicy> setPolicy(Caller caller, @PathVariable String namespace,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody ConfigHistoryPolicyRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        Integer maxVersions = request.maxVersions();
        if (maxVersions == null) {
            throw ProblemException.invalidArgument("maxVersions", null,
                    HistoryPolicy.MIN_VERSIONS + " to " + HistoryPolicy.MAX_VERSIONS);
        }
        HistoryPolicy wanted = new HistoryPolicy(maxVersions, request.maxAge(), 0);
        HistoryPolicy set = VersionTag.change(ifMatch, () -> policies.get(caller, where).number(),
                seen -> policies.set(caller, where, seen == null ? 0 : seen, wanted));
        return answer(set);
    }

    private static ResponseEntity<ConfigDetails> answer(ItemDetails details) {
        return tagged(details.number())
                .body(new ConfigDetails(details.labels(), details.owner(), details.description(), details.number()));
    }

    private static ResponseEntity<ConfigHistoryPolicy> answer(HistoryPolicy policy) {
        return tagged(policy.number())
                .body(new ConfigHistoryPolicy(policy.maxVersions(), policy.maxAge(), policy.number()));
    }

    private static ResponseEntity.BodyBuilder tagged(long number) {
        ResponseEntity.BodyBuilder answer = ResponseEntity.ok();
        return number > 0 ? answer.eTag(VersionTag.of(number)) : answer;
    }
}
