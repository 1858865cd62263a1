package dev.roster.server.api.watch;

import dev.roster.api.config.ConfigClient;
import dev.roster.api.kv.KeyTarget;
import dev.roster.api.watch.WatchRequest;
import dev.roster.server.api.wire.ClientReader;
import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemStatus;
import dev.roster.server.config.Release;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.feed.ChangeFeed.Snapshot;
import dev.roster.server.feed.KeySelection;
import dev.roster.server.feed.WatchSelection;
import dev.roster.server.kv.Tree;
import dev.roster.server.loglevel.LogLevels;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.subscriber.CrashDetector;
import dev.roster.server.subscriber.SubscriberName;
import java.lang.annotation.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Converts a watch request to a selection, and reports errors with their field path. */
final class WatchRequestReader {
    static final String LOG_LEVELS_HEADER = "Roster-Log-Levels-For";

    /** Approximate size of an instance in a snapshot, excluding its metadata. */
    private static final int BYTES_PER_INSTANCE = 300;

    private WatchRequestReader() {}

    /**
     * Reads what to watch.
     *
     * @param address where the request comes from
     * @param snapshotFor the subscriber whose gray versions a request without a name wants, null for none
     * @param logLevels the instance whose log levels are wanted, null for none
     */
    static WatchSelection interest(WatchRequest sent, String address, @Nullable String snapshotFor,
            @Nullable InstanceKey logLevels) {
        String subscriber = sent.subscriber();
        if (subscriber == null && snapshotFor != null) {
            try {
                subscriber = new SubscriberName(snapshotFor).value();
            } catch (InvalidArgumentException e) {
                throw ProblemException.invalidArgument("Roster-Snapshot-For", e.value(), e.expected());
            }
        }
        return new WatchSelection(
                read("services", sent.services(),
                        (path, target) -> named(path, target,
                                (namespace, name) -> new ServiceKey(namespace, new ServiceName(name)))),
                read("configs", sent.configs(),
                        (path, target) -> named(path, target,
                                (namespace, name) -> new ItemKey(namespace, new ItemName(name)))),
                client(sent.client(), address).withSubscriber(subscriber),
                read("keys", sent.keys(), WatchRequestReader::keys), logLevels);
    }

    /** Reads the header that asks for log levels. Returns null if the caller may not have them: the stream goes on without. */
    static @Nullable InstanceKey logLevels(Caller caller, @Nullable String header) {
        InstanceKey instance = header == null ? null : instance(LOG_LEVELS_HEADER, header);
        return instance != null && LogLevels.mayReceive(caller, instance) ? instance : null;
    }

    /** Reads the header that names the caller's instance. Returns null if the caller may not register it. */
    static @Nullable InstanceKey announced(Caller caller, @Nullable String header) {
        InstanceKey instance = header == null ? null : instance(WatchRequest.INSTANCE_HEADER, header);
        return instance != null && CrashDetector.mayAnnounce(caller, instance) ? instance : null;
    }

    private static InstanceKey instance(String name, String header) {
        String[] parts = header.split("/", -1);
        if (parts.length != 3) {
            throw ProblemException.invalidArgument(name, header, "namespace/service/id");
        }
        try {
            return new InstanceKey(new ServiceKey(new NamespaceName(parts[0]), new ServiceName(parts[1])),
                    new InstanceId(parts[2]));
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument(name, header,
                    "namespace/service/id, whose " + e.field() + " is " + e.expected());
        }
    }

    private static KeySelection keys(String path, KeyTarget target) {
        String tree = target.tree();
        return new KeySelection(namespace(path, target.namespace()),
                tree == null ? Tree.Kind.KEYS : Tree.Kind.parse(tree),
                KeyRecords.range(path, target.key(), target.prefix()));
    }

    private static GrayClient client(@Nullable ConfigClient sent, String address) {
        try {
            return ClientReader.client(sent, address);
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument("client." + e.field(), e.value(), e.expected());
        }
    }

    static @Nullable Long since(WatchRequest sent) {
        Long since = sent.since();
        if (since != null && since < 0) {
            throw ProblemException.invalidArgument("since", since, "a revision, 0 or more");
        }
        return since;
    }

    static @Nullable SubscriberName subscriber(WatchRequest sent) {
        String name = sent.subscriber();
        return name == null ? null : new SubscriberName(name);
    }

    /** Rejects a snapshot that would take too much memory at once. */
    static void checkSize(Snapshot snapshot, long maxBytes) {
        long bytes = 0;
        for (ItemStatus status : snapshot.items()) {
            Release release = status.release();
            bytes += release == null ? 0 : release.content().length();
        }
        for (RegisteredService service : snapshot.services()) {
            bytes += (long) service.instances().size() * BYTES_PER_INSTANCE;
        }
        if (bytes > maxBytes) {
            throw ProblemException.invalidArgument("configs", bytes + " bytes",
                    "services and items of at most " + maxBytes + " bytes together; watch them by several streams");
        }
    }

    private static <S, T> List<T> read(String field, @Nullable List<S> targets, BiFunction<String, S, T> reader) {
        List<T> made = new ArrayList<>();
        if (targets == null) {
            return made;
        }
        if (targets.size() > WatchSelection.MAX_TARGETS) {
            throw ProblemException.invalidArgument(field, targets.size() + " entries",
                    "at most " + WatchSelection.MAX_TARGETS + " entries");
        }
        for (S target : targets) {
            made.add(reader.apply(field + "[" + made.size() + "]", target));
        }
        return made;
    }

    private static <T> T named(String path, WatchRequest.@Nullable Target target,
            BiFunction<NamespaceName, String, T> maker) {
        if (target == null || target.name() == null) {
            throw ProblemException.invalidArgument(path + ".name", null, "a name");
        }
        NamespaceName where = namespace(path, target.namespace());
        try {
            return maker.apply(where, target.name());
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument(path + ".name", e.value(), e.expected());
        }
    }

    private static NamespaceName namespace(String path, @Nullable String name) {
        try {
            return name == null ? NamespaceName.DEFAULT : new NamespaceName(name);
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument(path + ".namespace", e.value(), e.expected());
        }
    }
}
