package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.WatchRequest;
import dev.roster.server.kv.KeyWatches;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.Responses;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.security.Caller;
import java.util.List;

/** The service {@code etcdserverpb.Watch}. */
public final class WatchService implements EtcdService {
    private final KeyWatches watches;
    private final Tree tree;
    private final Headers headers;
    private final Statuses statuses;
    private final EventMessages messages = new EventMessages();

    /** Serves the changes of a tree. */
    public WatchService(KeyWatches watches, Tree tree, Headers headers, Statuses statuses) {
        this.watches = watches;
        this.tree = tree;
        this.headers = headers;
        this.statuses = statuses;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(Call.named("etcdserverpb.Watch/Watch", WatchRequest.getDefaultInstance()).at("watch")
                .stream(Operation.read("watch"), this::open)
                .refusingWith(status -> WatchResponses.refused(headers.now(), WatchResponses.reason(status))));
    }

    private EtcdWatchStream open(Caller caller, Responses responses) {
        return new EtcdWatchStream((range, start, ready) -> watches.open(caller, tree, range, start, ready), headers,
                statuses::of, messages, responses);
    }
}
