package dev.roster.server.protocol.nacos.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.WireClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What the real clients in the system tests do not try. */
class ListenersTest extends ServerTest {

    @AutoClose
    private WireClient client;

    @BeforeEach
    void connect() throws InterruptedException {
        client = new WireClient(port(Protocol.NACOS), adminToken()).setUp();
    }

    @Test
    void nothingIsPushedToAListenerThatWasRemoved() throws InterruptedException {
        listen(true, "{'tenant': 'nacos-left', 'dataId': 'a'}, {'tenant': 'nacos-left', 'dataId': 'b'}");
        listen(false, "{'tenant': 'nacos-left', 'dataId': 'a'}");

        publish("nacos-left", "a");
        publish("nacos-left", "b");

        assertThat(client.awaitPush(_ -> true).path("dataId").asString()).isEqualTo("b");
    }

    @Test
    void anImpossibleNameDoesNotSilenceOtherListeners() throws InterruptedException {
        listen(true, "{'tenant': 'nacos-odd', 'dataId': 'a:*'}, {'tenant': 'nacos-odd', 'dataId': 'b'}");

        publish("nacos-odd", "b");

        assertThat(client.awaitPush(_ -> true).path("dataId").asString()).isEqualTo("b");
    }

    @Test
    void aRequestListensInOneTenant() throws InterruptedException {
        JsonNode refusal = listen(true, "{'tenant': 'one', 'dataId': 'a'}, {'tenant': 'other', 'dataId': 'a'}");

        assertThat(refusal.path("message").asString()).contains("the same tenant");
    }

    @Test
    void aWatcherThatComesBackLearnsWhatItHasMissed() throws InterruptedException {
        publish("nacos-back", "kept");
        publish("nacos-back", "new");

        watch("nacos-back>>*>>*", "'kept+DEFAULT_GROUP+nacos-back', 'gone+G+nacos-back'");

        assertThat(client.awaitPush(_ -> true).path("contexts").valueStream()
                .map(one -> one.path("changedType").asString() + " " + one.path("groupKey").asString()))
                .containsExactly("DELETE_CONFIG gone+G+nacos-back", "ADD_CONFIG new+DEFAULT_GROUP+nacos-back");
    }

    @Test
    void patternsAreBounded() throws InterruptedException {
        for (int i = 0; i < Listeners.MAX_PATTERNS; i++) {
            assertThat(watch("nacos-many>>*>>" + i, "").path("resultCode").asInt()).isEqualTo(200);
        }

        JsonNode refusal = watch("nacos-many>>*>>more", "");
        assertThat(refusal.path("message").asString()).contains("at most 20 patterns");
        assertThat(refusal.path("errorCode").asInt()).isEqualTo(50_310);
        assertThat(watch("no pattern", "").path("errorCode").asInt()).isEqualTo(400);
    }

    private JsonNode listen(boolean listen, String contexts) throws InterruptedException {
        return client.call("ConfigBatchListenRequest",
                "{'listen': %s, 'configListenContexts': [%s]}".formatted(listen, contexts));
    }

    private JsonNode watch(String pattern, String known) throws InterruptedException {
        return client.call("ConfigFuzzyWatchRequest",
                "{'groupKeyPattern': '%s', 'receivedGroupKeys': [%s]}".formatted(pattern, known));
    }

    private void publish(String tenant, String dataId) throws InterruptedException {
        JsonNode answer = client.call("ConfigPublishRequest",
                "{'tenant': '%s', 'dataId': '%s', 'content': 'x'}".formatted(tenant, dataId));
        assertThat(answer.path("resultCode").asInt()).as("%s", answer).isEqualTo(200);
    }
}
