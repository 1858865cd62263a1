package dev.roster.server.api.watch;

import dev.roster.api.watch.AcknowledgementRequest;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.ClusterSubscribers;
import dev.roster.server.subscriber.WatchId;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Receives the acknowledgements of stream readers. Any member accepts them, whichever serves the stream. */
@RestController
final class AcknowledgementController {
    private final ClusterSubscribers audience;

    AcknowledgementController(ClusterSubscribers audience) {
        this.audience = audience;
    }

    @PutMapping(path = "/api/v1/watch/{watch}/acknowledgement", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(value = Role.READER, anywhere = true)
    @NotAudited(because = "it changes nothing that is kept")
    ResponseEntity<Void> acknowledge(Caller caller, @PathVariable String watch,
            @RequestBody AcknowledgementRequest request) {
        WatchId id = WatchId.parse(watch);
        Long revision = request.revision();
        if (revision == null) {
            throw ProblemException.invalidArgument("revision", null, "the revision of an event of the stream");
        }
        if (!audience.acknowledge(caller, id, revision)) {
            throw new ProblemException(ProblemReport.of(ProblemKind.WATCH_NOT_FOUND,
                    "The stream " + watch + " has ended, or belongs to another caller"));
        }
        return ResponseEntity.noContent().build();
    }
}
