package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.Acl;
import dev.roster.server.kv.znodes.Change;
import dev.roster.server.kv.znodes.Written;
import dev.roster.server.kv.znodes.Znode.Kind;
import dev.roster.server.kv.znodes.ZnodeException;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.kv.znodes.Znodes;
import java.nio.ByteBuffer;
import java.util.List;

/** The requests of a client that change the tree. */
record Writes(Znodes znodes, Client client) {

    private record Step(OpCode type, Change change) {}

    Request read(OpCode type, Input in) {
        List<Step> steps = type == OpCode.MULTI ? in.steps(one -> step(one, in)) : List.of(step(type, in));
        List<Change> changes = steps.stream().map(Step::change).toList();
        return new Request(type, changes, null, access -> znodes.write(client.session(), access, changes)
                .thenApply(written -> Reply.of(written.zxid(), type == OpCode.MULTI
                        ? out -> results(steps, written, out)
                        : out -> result(type, written.steps().getFirst(), out))));
    }

    private static Step step(OpCode type, Input in) {
        String path = in.text();
        return new Step(type, switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> create(type, path, in);
            case DELETE -> new Change.Delete(path, in.int32());
            case SET_DATA -> new Change.SetData(path, in.buffer(), in.int32());
            case SET_ACL -> new Change.SetAcl(path, in.acl(), in.int32());
            case CHECK -> new Change.Check(path, in.int32());
            default -> throw new Input.MalformedException();
        });
    }

    /** The modes are those of ZooKeeper's {@code CreateMode}. */
    private static Change create(OpCode type, String path, Input in) {
        ByteBuffer data = in.buffer();
        Acl acl = in.acl();
        int mode = in.int32();
        Kind kind = switch (mode) {
            case 0, 2 -> Kind.PERSISTENT;
            case 1, 3 -> Kind.EPHEMERAL;
            case 4 -> Kind.CONTAINER;
            case 5, 6 -> Kind.TTL;
            default -> throw new ZnodeException(Reason.BAD_ARGUMENTS);
        };
        return new Change.Create(path, data, acl, kind, mode == 2 || mode == 3 || mode == 6,
                type == OpCode.CREATE_TTL ? in.int64() : 0);
    }

    private static void results(List<Step> steps, Written written, Output out) {
        for (int i = 0; i < steps.size(); i++) {
            OpCode type = steps.get(i).type;
            out.step(type == OpCode.CREATE_CONTAINER || type == OpCode.CREATE_TTL ? OpCode.CREATE2 : type);
            result(type, written.steps().get(i), out);
        }
        out.endOfSteps();
    }

    private static void result(OpCode type, Written.Step step, Output out) {
        switch (type) {
            case CREATE -> out.text(step.path());
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> out.text(step.path()).stat(step.node());
            case SET_DATA, SET_ACL -> out.stat(step.node());
            default -> {
                // Deletions and checks have no result.
            }
        }
    }
}
