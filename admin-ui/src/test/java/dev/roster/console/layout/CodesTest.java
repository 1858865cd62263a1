package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every code of the API that pages show has a text in each language. FramePagesTest checks those of problems. */
class CodesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            act.status.%s | registry.InstanceStatus
            app.secrets.state.%s | secrets.ReferenceStatus$State
            canary.reason.%s | canary.CanaryReason
            concern.%s | registry.ConcernKind
            concern.%s.text | registry.ConcernKind
            concern.only.%s | registry.TraitKind
            concern.shared.%s | registry.TraitKind
            coord.barrier.%s | coordination.BarrierPhase
            datacenters.state.%s | federation.DataCenterLink$State
            finding.%s | config.ConfigFinding$Kind
            flags.stale.%s | flags.FeatureFlag$Staleness
            git.cure.%s | config.GitFailure$Cause
            git.failure.%s | config.GitFailure$Cause
            git.verdict.%s | config.GitFailure$Cause
            instance.check.%s | registry.CheckStatus
            inventory.agent.%s | cluster.AgentListing$AgentState
            kubernetes.rollout.%s | kubernetes.DeploymentRollout$RolloutState
            promote.item-obstacle.%s | config.PromotionObstacle
            release.event.%s | config.GrayEvent$Kind
            release.status.%s | config.GrayRelease$Status
            revert.note.%s | config.UndoReason
            services.need.%s | registry.ServiceNeed
            set.action.%s | config.ConfigChangeRequest$Action
            set.status.%s | config.ChangeSet$Status
            state.%s | config.ClientState
            state.%s | config.PropertyState
            stores.cause.%s | secrets.StoreFailure$Cause
            stores.state.%s | secrets.ReferenceStatus$State
            timeline.cause.%s | registry.InstanceChange$Cause
            """)
    void constants(String key, String type) throws ClassNotFoundException, IOException {
        assertTranslated(Stream.of(Class.forName("dev.roster.api." + type).getEnumConstants()).map(key::formatted));
    }

    /** The API has these as text, so that a later server can add others. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            analysis.%s | not_judged healthy suspect failed
            flags.reason.%s | TARGETING_MATCH DEFAULT STATIC DISABLED ERROR
            gray.warning.%s | unknown-instances unconfirmed-instances no-client-reached not-tried
            """)
    void openLists(String key, String codes) throws IOException {
        assertTranslated(Stream.of(codes.split(" ", -1)).map(key::formatted));
    }

    private static void assertTranslated(Stream<String> wanted) throws IOException {
        List<String> keys = wanted.toList();
        for (String language : List.of("", "_zh")) {
            assertThat(MessagesTest.messages(language).keySet().containsAll(keys)).as("texts of %s", keys).isTrue();
        }
    }
}
