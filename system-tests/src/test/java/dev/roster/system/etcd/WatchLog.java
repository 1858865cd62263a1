package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.roster.etcd.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One stream of watches, and what each of them was told. How revisions are spread over responses is the server's choice, so the
 * log has single events. That no revision is split or comes twice is checked on the way.
 */
final class WatchLog {

    private final GrpcConnection.Call call;
    private final Map<Long, List<Message>> told = new HashMap<>();
    private final Map<Long, Long> lastRevisions = new HashMap<>();

    WatchLog(GrpcConnection connection) {
        call = connection.open("Watch/Watch", WatchResponse.getDefaultInstance());
    }

    /** Sends a request, and reads on until its answer. */
    WatchResponse ask(Message request, Predicate<WatchResponse> isAnswer) throws InterruptedException {
        call.send(request);
        WatchResponse response = next();
        while (!isAnswer.test(response)) {
            note(response);
            response = next();
        }
        lastRevisions.remove(response.getWatchId());
        return response;
    }

    /** Returns what a watch was told since the last time, once that is at least so much: events, and responses without any. */
    List<Message> take(long id, long least) throws InterruptedException {
        List<Message> messages = toldTo(id);
        while (messages.size() < least) {
            note(next());
        }
        told.remove(id);
        return messages;
    }

    /** Returns what nobody has taken, by the id of the watch. */
    Map<Long, List<Message>> rest() {
        return told;
    }

    private WatchResponse next() throws InterruptedException {
        Message next = call.next();
        assertThat(next).as("what comes on a stream of watches").isInstanceOf(WatchResponse.class);
        return (WatchResponse) next;
    }

    private void note(WatchResponse response) {
        long id = response.getWatchId();
        if (response.getEventsCount() == 0) {
            toldTo(id).add(response);
            return;
        }
        long last = response.getEventsList().getLast().getKv().getModRevision();
        assertThat(response.getEvents(0).getKv().getModRevision()).as("the first revision of a response")
                .isGreaterThan(lastRevisions.getOrDefault(id, 0L));
        assertThat(response.getHeader().getRevision()).as("the revision above events").isGreaterThanOrEqualTo(last);
        lastRevisions.put(id, last);
        toldTo(id).addAll(response.getEventsList());
    }

    private List<Message> toldTo(long id) {
        return told.computeIfAbsent(id, _ -> new ArrayList<>());
    }
}
