package dev.roster.spring.config.live;

import dev.roster.spring.config.live.LiveProperties.Effect;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Is told what a refresh has done, in order to explain it. Nothing that it does or throws changes the refresh. */
public interface RefreshObserver {

    void beforeRefresh();

    /**
     * Called after a refresh that has succeeded, before its versions are reported.
     *
     * @param versions the new versions, by the names of their items in this namespace
     * @param changed the properties with another value in the environment
     * @param scoped whether beans in {@code @RefreshScope} were created again
     */
    void refreshed(Map<String, Long> versions, String namespace, Set<String> changed, List<Effect> effects,
            boolean scoped);
}
