package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class EventsTest extends CatalogServerTest {

    @Test
    void aWaitingClientGetsTheNextEventWithTheIndexOfItsId() {
        put("event/fire/$", "");
        long first = index(ask("event/list?name=$"));
        var waiting = CompletableFuture.supplyAsync(() -> ask("event/list?name=$&index=" + first),
                Thread::startVirtualThread);

        put("event/fire/$other", "");
        JsonNode fired = succeeded(call(adminToken(), "PUT", "event/fire/$", "v2"));

        UUID id = UUID.fromString(fired.required("ID").asString());
        assertThat(succeeded(waiting.join())).hasSize(2).last().isEqualTo(fired);
        assertThat(fired.required("Payload").asString()).isEqualTo("djI=");
        assertThat(index(waiting.join())).isEqualTo(id.getMostSignificantBits() ^ id.getLeastSignificantBits());
    }

    @ParameterizedTest
    @CsvSource({"node=127-0-0-.,1", "node=db,0", "service=$,1", "service=$no,0", "service=$&tag=bl.e,1",
            "service=$&tag=green,0"})
    void filtersChooseTheHosts(String filter, int received) {
        register("'Name':'$','Tags':['blue']");

        put("event/fire/$?" + filter, "");

        assertThat(answer("event/list?name=$")).hasSize(received);
    }

    @Test
    void rejectsBadEventsAndCallersWithoutTheRight() {
        String token = tokenOn("kv", "event/$mine");
        put("event/fire/$", "");

        assertRefused("event/fire/$?tag=a", "", 400, "service");
        assertRefused("event/fire/$?node=(", "", 400, "regular expression");
        assertRefused("event/fire/$", "x".repeat(2000), 400, "1024 bytes");
        assertThat(call(token, "PUT", "event/fire/$", "").statusCode()).isEqualTo(403);
        JsonNode mine = succeeded(call(token, "PUT", "event/fire/$mine", ""));
        assertThat(succeeded(call(token, "GET", "event/list", ""))).containsExactly(mine);
    }

    private static long index(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }
}
