package dev.roster.server.kv.znodes;

import static dev.roster.server.kv.znodes.ZnodeException.require;

import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.Written.Step;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.security.Role;
import dev.roster.server.store.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Applies the changes of one write to a draft. Of several errors, it reports the one that ZooKeeper would. */
record ChangeRun(Draft draft, Tree tree, long session, Access access, Znodes.Vouching vouching, long now) {

    /** As in ZooKeeper, which has 40 bits for it. */
    private static final long MAX_TTL_MILLIS = (1L << 40) - 1;

    List<Step> run(List<Change> changes) {
        List<Step> steps = new ArrayList<>(changes.size());
        try {
            changes.forEach(change -> steps.add(switch (change) {
                case Change.Create create -> create(create);
                case Change.Delete delete -> delete(delete);
                case Change.SetData set -> setData(set);
                case Change.SetAcl set -> setAcl(set);
                case Change.Check check -> check(check);
            }));
        } catch (ZnodeException e) {
            throw new ZnodeException(e.reason(), steps.size());
        }
        return steps;
    }

    private Step create(Change.Create create) {
        boolean timed = create.kind() == Znode.Kind.TTL;
        require(!timed || (create.ttlMillis() > 0 && create.ttlMillis() <= MAX_TTL_MILLIS), Reason.BAD_ARGUMENTS);
        String parentPath = Paths
                .parent(granted(Tree.WRITE, create.sequential() ? create.path() + "0" : create.path()));
        Acl acl = create.acl().settled(access);
        Znode parent = access.permitted(draft.find(parentPath), Acl.CREATE);
        String path = create.sequential()
                ? granted(Tree.WRITE, create.path() + String.format(Locale.ROOT, "%010d", parent.children().created()))
                : create.path();
        require(draft.find(path).isEmpty(), Reason.NODE_EXISTS);
        require(parent.birth().kind() != Znode.Kind.EPHEMERAL, Reason.NO_CHILDREN_FOR_EPHEMERALS);
        Znode.Birth birth = new Znode.Birth(draft.zxid(), now, create.kind(),
                create.kind() == Znode.Kind.EPHEMERAL ? session : 0,
                timed ? create.ttlMillis() : 0);
        Znode node = new Znode(birth, content(path, create.data(), 0), new Znode.Children(draft.zxid(), 0, 0), acl, 0);
        draft.add(path, node, value(create.data()));
        return new Step(path, node);
    }

    private Step delete(Change.Delete delete) {
        String path = granted(Tree.WRITE, delete.path());
        require(!Layout.BUILT_IN.containsKey(path), Reason.BAD_ARGUMENTS);
        access.permitted(draft.find(Paths.parent(path)), Acl.DELETE);
        Znode node = draft.find(path).orElseThrow(() -> new ZnodeException(Reason.NO_NODE));
        expect(delete.version(), node.content().version());
        require(node.children().count() == 0, Reason.NOT_EMPTY);
        draft.remove(path, node);
        return new Step(path, node);
    }

    private Step setData(Change.SetData set) {
        String path = granted(Tree.WRITE, set.path());
        Znode before = access.permitted(draft.find(path), Acl.WRITE);
        expect(set.version(), before.content().version());
        Znode after = before.with(content(path, set.data(), before.content().version() + 1));
        draft.setData(path, before, after, value(set.data()));
        return new Step(path, after);
    }

    private Step setAcl(Change.SetAcl set) {
        String path = granted(Tree.WRITE, set.path());
        Acl acl = set.acl().settled(access);
        Znode before = access.permitted(draft.find(path), Acl.ADMIN);
        expect(set.version(), before.aclVersion());
        Znode after = before.with(acl);
        draft.setAcl(path, before, after);
        return new Step(path, after);
    }

    private Step check(Change.Check check) {
        String path = granted(Tree.READ, check.path());
        Znode node = access.permitted(draft.find(path), Acl.READ);
        expect(check.version(), node.content().version());
        return new Step(path, node);
    }

    private String granted(Role role, String path) {
        require(access.isGranted(tree, role, Paths.checked(path)), Reason.NO_AUTH);
        // The ACLs of built-in znodes also apply to the super user.
        require(role == Tree.READ || !access.isSuper() || !Paths.below(path).startsWith("/zookeeper/"), Reason.NO_AUTH);
        return path;
    }

    private Znode.Content content(String path, @Nullable ByteBuffer data, int version) {
        return new Znode.Content(draft.zxid(), now, version, data == null ? -1 : data.remaining(),
                vouching.vouches(access.caller(), path));
    }

    private static Value value(@Nullable ByteBuffer data) {
        return data == null ? Value.EMPTY : Value.of(data);
    }

    private static void expect(int expected, int version) {
        require(expected == -1 || expected == version, Reason.BAD_VERSION);
    }
}
