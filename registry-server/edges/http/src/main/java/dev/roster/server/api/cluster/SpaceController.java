package dev.roster.server.api.cluster;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.server.api.wire.SpaceRecords;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows what takes the space of the store. */
@RestController
final class SpaceController {
    private final SpaceCensus census;

    SpaceController(SpaceCensus census) {
        this.census = census;
    }

    @GetMapping("/api/v1/cluster/space")
    @RequiresRole(Role.READER)
    @Heavy
    ClusterSpace space(Caller caller) {
        return SpaceRecords.space(census.take(caller));
    }
}
