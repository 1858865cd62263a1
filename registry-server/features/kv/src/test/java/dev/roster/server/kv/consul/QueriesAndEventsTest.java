package dev.roster.server.kv.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueriesAndEventsTest extends EntriesFixture {

    @Test
    void onlyTheLatestEventsAreKept() {
        UserEvents events = new UserEvents(store, SHOP, () -> 7);
        List<UserEvents.Event> fired = IntStream.range(0, UserEvents.SLOTS + 3)
                .mapToObj(i -> events.fire(ADMIN, "e" + i, new byte[0], new UserEvents.Filters("", "", ""))).toList();

        assertThat(events.list(ADMIN, _ -> true).found()).isEqualTo(fired.subList(3, fired.size()));
    }

    @Test
    void version1OfTheRecordsStaysReadable() {
        assertThat(UserEvents.Event.decode(hex("01040000000000000007016500016e01730174")))
                .isEqualTo(new UserEvents.Event(2, 7, "e", "", new UserEvents.Filters("n", "s", "t")));
        assertThat(StoredQueries.Definition.decode(hex("0101710101670173027b7d")))
                .isEqualTo(new StoredQueries.Definition("q", true, "g", "s", "{}"));
    }

    private static Value hex(String bytes) {
        return Value.of(HexFormat.of().parseHex(bytes));
    }
}
