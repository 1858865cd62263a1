package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.Access;
import dev.roster.server.kv.znodes.Acl.Identity;
import dev.roster.server.kv.znodes.Watcher.Mode;
import dev.roster.server.kv.znodes.Znode;
import dev.roster.server.kv.znodes.ZnodeException;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.kv.znodes.ZnodeView;
import dev.roster.server.kv.znodes.Znodes;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Parses a client's messages, and serves those that read or watch.
 *
 * @param thread the connection's thread
 */
record Requests(Znodes znodes, Client client, Executor thread) {

    /** The response size beyond which a read multi is rejected. Clients accept 1 MiB. */
    private static final int MAX_READ_BYTES = 4 << 20;

    /** Maximum steps of a read multi other than {@code getData}. Each may scan many znodes for a small result. */
    private static final int MAX_SCANS = 1000;

    /** The lists of {@code setWatches2}, of which {@code setWatches} has the first three. */
    private static final List<Mode> RESTORED = List.of(Mode.DATA, Mode.EXISTS, Mode.CHILDREN, Mode.PERSISTENT,
            Mode.RECURSIVE);

    private record Read(OpCode type, String path, boolean watches) {}

    /** Reads a message after its xid. An invalid one becomes a request that is rejected in order. */
    Request read(Input in) {
        try {
            return read(OpCode.of(in.int32()), in);
        } catch (Input.MalformedException e) {
            return new Request(OpCode.UNKNOWN, _ -> Reply.MALFORMED.now());
        } catch (ZnodeException e) {
            return new Request(OpCode.UNKNOWN, _ -> CompletableFuture.failedFuture(e));
        }
    }

    private Request read(OpCode type, Input in) {
        return switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL, MULTI ->
                new Writes(znodes, client).read(type, in);
            case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> single(new Read(type, in.text(), in.flag()));
            case GET_ALL_CHILDREN_NUMBER, GET_EPHEMERALS -> single(new Read(type, in.text(), false));
            case GET_ACL -> acl(in.text());
            case MULTI_READ -> multi(in.steps(one -> new Read(one, in.text(), in.flag())));
            case SYNC -> sync(in.text());
            case ADD_WATCH -> addWatch(in.text(), in.int32());
            case CHECK_WATCHES, REMOVE_WATCHES -> checkWatches(type, in.text(), in.int32());
            case SET_WATCHES, SET_WATCHES2 -> setWatches(type, in);
            case AUTH -> client.auth(in);
            case WHO_AM_I -> new Request(type, Requests::whoAmI);
            case PING -> new Request(type, _ -> Reply.EMPTY.now());
            case CLOSE_SESSION -> new Request(type, _ -> client.closeSession());
            case CHECK, CONNECT, UNKNOWN -> new Request(OpCode.UNKNOWN, _ -> Reply.UNIMPLEMENTED.now());
        };
    }

    private Request single(Read read) {
        Mode mode = switch (read.type) {
            case EXISTS -> Mode.EXISTS;
            case GET_DATA -> Mode.DATA;
            default -> Mode.CHILDREN;
        };
        return new Request(read.type, access -> {
            if (read.watches) {
                return answer(read, watch(access, mode, read.path));
            }
            CompletableFuture<Reply> reply = answer(read, view(access));
            return read.type != OpCode.GET_CHILDREN && read.type != OpCode.GET_CHILDREN2
                    ? reply
                    : reply.thenApply(children -> {
                        if (children.code() == Reply.OK) {
                            client.lookedUp(access, read.path);
                        }
                        return children;
                    });
        });
    }

    private ZnodeView watch(Access access, Mode mode, String path) {
        ZnodeView view = client.watcher().watch(access, mode, path);
        client.watchChanged(access, path);
        return view;
    }

    /** Requires a session: without one, nothing shows that this member is connected to the others. */
    private ZnodeView view(Access access) {
        client.session();
        return znodes.view(access);
    }

    /** An error has the zxid of the view too: {@code exists} sets a watch with it, whose event must not come first. */
    private CompletableFuture<Reply> answer(Read read, ZnodeView view) {
        try {
            return body(read, view).thenApply(body -> Reply.of(view.zxid(), body));
        } catch (ZnodeException e) {
            return Reply.bare(view.zxid(), Reply.codeOf(e.reason())).now();
        }
    }

    private CompletableFuture<Consumer<Output>> body(Read read, ZnodeView view) {
        return switch (read.type) {
            case EXISTS -> {
                Znode node = view.stat(read.path);
                yield CompletableFuture.completedFuture(out -> out.stat(node));
            }
            case GET_DATA -> {
                ZnodeView.Data data = view.data(read.path);
                yield CompletableFuture.completedFuture(out -> out.buffer(data.bytes()).stat(data.node()));
            }
            case GET_CHILDREN ->
                view.children(read.path).thenApply(found -> out -> out.list(found.names(), Output::text));
            case GET_CHILDREN2 -> view.children(read.path)
                    .thenApply(found -> out -> out.list(found.names(), Output::text).stat(found.node()));
            case GET_ALL_CHILDREN_NUMBER ->
                view.descendants(read.path).thenApply(count -> out -> out.int32(count.intValue()));
            case GET_EPHEMERALS ->
                view.ephemerals(client.session(), read.path).thenApply(paths -> out -> out.list(paths, Output::text));
            default -> throw new ZnodeException(Reason.BAD_ARGUMENTS);
        };
    }

    private Request acl(String path) {
        return new Request(OpCode.GET_ACL, access -> {
            ZnodeView view = view(access);
            Znode node = view.withAcl(path);
            return Reply.of(view.zxid(), out -> out.acl(node.acl().shownTo(access)).stat(node)).now();
        });
    }

    /** Other connections of the thread have their turn between the steps. */
    private Request multi(List<Read> reads) {
        if (reads.stream().anyMatch(Read::watches)
                || reads.stream().filter(read -> read.type != OpCode.GET_DATA).count() > MAX_SCANS) {
            throw new ZnodeException(Reason.BAD_ARGUMENTS);
        }
        return new Request(OpCode.MULTI_READ, access -> {
            ZnodeView view = view(access);
            Output results = new Output();
            CompletableFuture<?> done = CompletableFuture.completedFuture(results);
            for (Read read : reads) {
                done = done.thenComposeAsync(_ -> answer(read, view), thread)
                        .thenAccept(reply -> addResult(read, reply, results));
            }
            return done.thenApply(_ -> Reply.of(view.zxid(), out -> out.append(results).endOfSteps()))
                    .whenComplete((_, _) -> client.peer().release(results.size()));
        });
    }

    private void addResult(Read read, Reply reply, Output results) {
        int before = results.size();
        if (before > MAX_READ_BYTES) {
            throw new ZnodeException(Reason.QUOTA_EXCEEDED);
        }
        reply.body().accept(reply.code() == Reply.OK ? results.step(read.type) : results.failedStep(reply.code()));
        client.peer().hold(results.size() - before);
    }

    private Request sync(String path) {
        return new Request(OpCode.SYNC,
                _ -> znodes.sync().thenApplyAsync(_ -> Reply.of(znodes.advance(), out -> out.text(path)), thread));
    }

    private Request addWatch(String path, int number) {
        Mode mode = switch (number) {
            case 0 -> Mode.PERSISTENT;
            case 1 -> Mode.RECURSIVE;
            default -> throw new ZnodeException(Reason.BAD_ARGUMENTS);
        };
        return new Request(OpCode.ADD_WATCH, access -> Reply
                .of(watch(access, mode, path).zxid(), out -> out.int32(Reply.OK)).now());
    }

    private Request checkWatches(OpCode type, String path, int watcherType) {
        Set<Mode> modes = switch (watcherType) {
            case 1 -> Set.of(Mode.CHILDREN);
            case 2 -> Set.of(Mode.DATA);
            case 3 -> Set.of(Mode.values());
            case 4 -> Set.of(Mode.PERSISTENT);
            case 5 -> Set.of(Mode.RECURSIVE);
            default -> throw new ZnodeException(Reason.BAD_ARGUMENTS);
        };
        return new Request(type, access -> {
            client.watcher().check(modes, path, type == OpCode.REMOVE_WATCHES);
            client.watchChanged(access, path);
            return Reply.bare(znodes.advance(), Reply.OK).now();
        });
    }

    /** The response has no zxid: the client would treat it as seen, though more of its watches may be on their way. */
    private Request setWatches(OpCode type, Input in) {
        long seen = in.int64();
        Map<Mode, List<String>> paths = new EnumMap<>(Mode.class);
        (type == OpCode.SET_WATCHES ? RESTORED.subList(0, 3) : RESTORED)
                .forEach(mode -> paths.put(mode, in.list(in::text)));
        return new Request(type, access -> {
            paths.forEach((mode, some) -> some.forEach(path -> client.watcher().restore(access, mode, path, seen)));
            paths.values().forEach(some -> some.forEach(path -> client.watchChanged(access, path)));
            return Reply.EMPTY.now();
        });
    }

    private static CompletableFuture<Reply> whoAmI(Access access) {
        List<Identity> all = Stream
                .concat(Stream.of(new Identity("ip", access.caller().address())), access.identities().stream())
                .toList();
        return Reply.of(0, out -> out.list(all, (_, identity) -> out.text(identity.scheme()).text(identity.user())))
                .now();
    }
}
