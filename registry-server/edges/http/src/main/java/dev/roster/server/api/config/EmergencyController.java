package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.config.EmergencyPublication;
import dev.roster.api.config.ReviewRequest;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.Emergencies.Unreviewed;
import dev.roster.server.config.Emergencies.Waiting;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Lists emergency publications, which bypassed review, and reviews them afterwards. */
@RestController
final class EmergencyController {
    private final Emergencies emergencies;
    private final ReadFence fence;

    EmergencyController(Emergencies emergencies, ReadFence fence) {
        this.emergencies = emergencies;
        this.fence = fence;
    }

    @GetMapping("/api/v1/namespaces/{namespace}/emergency-publications")
    @RequiresRole(Role.READER)
    ResponseEntity<Page<EmergencyPublication>> list(Caller caller, @PathVariable String namespace,
            ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        fence.await(options.linearizable(), options.minRevision());
        Waiting waiting = emergencies.waiting(caller, where);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(waiting.revision())).body(new Page<>(
                waiting.revision(), waiting.versions().stream().map(one -> ConfigRecords.emergency(one,
                        emergencies.mayReview(caller, one) ? List.of("review") : List.of(), emergencies.isStop(one)))
                        .toList(),
                null));
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/configs/{item}/versions/{version}/review", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Audited("config.review-emergency")
    ResponseEntity<EmergencyPublication> review(Caller caller, @PathVariable String namespace,
            @PathVariable String item,
            @PathVariable long version, @RequestBody ReviewRequest request) {
        Unreviewed reviewed = emergencies.review(caller, ConfigController.key(namespace, item), version,
                request.comment());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(fence.current()))
                .body(ConfigRecords.emergency(reviewed, null, emergencies.isStop(reviewed)));
    }
}
