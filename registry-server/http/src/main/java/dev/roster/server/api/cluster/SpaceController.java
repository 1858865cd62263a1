package dev.roster.server.api.cluster;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.SpaceUse;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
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
        SpaceCensus.Result result = census.take(caller);
        return new ClusterSpace(result.bytes(), result.limit(), result.full(), records(result.namespaces()),
                records(result.users()));
    }

    private static List<SpaceUse> records(List<SpaceCensus.Use> uses) {
        return uses.stream().map(use -> new SpaceUse(use.user().kind().name().toLowerCase(Locale.ROOT),
                orNull(use.user().namespace()), orNull(use.user().name()), use.bytes(), use.historyBytes())).toList();
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
