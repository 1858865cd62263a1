package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.WatchCreateRequest;
import dev.roster.etcd.WatchResponse;
import dev.roster.server.kv.KeyWatch;
import dev.roster.server.protocol.etcd.v3.Responses;
import dev.roster.server.store.KeyEvent;
import io.grpc.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Builds the responses for one watcher, with the options of its request.
 *
 * @param id of the watcher, within its stream
 * @param puts whether it receives puts, and likewise {@code deletions}
 * @param withPrevious whether events include the previous value
 * @param fragments whether the client reassembles a response from several
 */
record WatchResponses(long id, boolean puts, boolean deletions, boolean withPrevious, boolean fragments) {

    /** Stands for no watcher, or for all of a stream. */
    static final long NO_WATCHER = -1;

    /** As in etcd: half the default message limit of gRPC clients. */
    private static final int FRAGMENT_BYTES = 2 * 1024 * 1024;

    /** What a key takes in an event beside itself and its value, at most. */
    private static final int FRAMING_BYTES = 64;

    static WatchResponses of(long id, WatchCreateRequest request) {
        return new WatchResponses(id, !request.getFiltersList().contains(WatchCreateRequest.Filter.NOPUT),
                !request.getFiltersList().contains(WatchCreateRequest.Filter.NODELETE), request.getPrevKv(),
                request.getFragment());
    }

    /** Returns the response to a rejected create request. */
    static WatchResponse refused(ResponseHeader header, String reason) {
        return WatchResponse.newBuilder().setHeader(header).setWatchId(NO_WATCHER).setCreated(true).setCanceled(true)
                .setCancelReason(reason).build();
    }

    /** Returns a status as Go prints it, which is what clients compare the reason of a cancellation with. */
    static String reason(Status status) {
        String code = Arrays.stream(status.getCode().name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT)).collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + status.getDescription();
    }

    /** Begins a response; without further fields it is a progress notification. */
    WatchResponse.Builder response(ResponseHeader header) {
        return WatchResponse.newBuilder().setHeader(header).setWatchId(id);
    }

    /** Returns about how many bytes the wanted events of some changes take; 0 if there are none. */
    long bytesOf(List<KeyWatch.Change> changes) {
        long bytes = 0;
        for (KeyWatch.Change change : changes) {
            for (KeyEvent event : change.events()) {
                bytes += wants(event) ? bytesOf(event) : 0;
            }
        }
        return bytes;
    }

    /** Sends the wanted events of some changes as one response, or as its fragments. */
    void send(ResponseHeader header, List<KeyWatch.Change> changes, EventMessages messages, Responses responses) {
        WatchResponse.Builder response = response(header);
        long bytes = 0;
        for (KeyWatch.Change change : changes) {
            for (KeyEvent event : change.events()) {
                if (!wants(event)) {
                    continue;
                }
                if (fragments && bytes > 0 && bytes + bytesOf(event) > FRAGMENT_BYTES) {
                    responses.send(response.setFragment(true).build());
                    response = response(header);
                    bytes = 0;
                }
                response.addEvents(messages.of(change.revision(),
                        withPrevious ? event : new KeyEvent(event.key(), event.current(), null)));
                bytes += bytesOf(event);
            }
        }
        responses.send(response.build());
    }

    private boolean wants(KeyEvent event) {
        return event.current() == null ? deletions : puts;
    }

    private long bytesOf(KeyEvent event) {
        long key = (long) FRAMING_BYTES + event.key().size();
        long current = event.current() == null ? key : key + event.current().value().size();
        return withPrevious && event.previous() != null ? current + key + event.previous().value().size() : current;
    }

}
