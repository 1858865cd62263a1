package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.Acl;
import dev.roster.server.kv.znodes.Znode;
import dev.roster.server.kv.znodes.ZnodeEvent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a message, as {@link Input} reads them. */
final class Output {

    private ByteBuffer bytes = ByteBuffer.allocate(256);

    static Output header(int xid, long zxid, int code) {
        return new Output().int32(xid).int64(zxid).int32(code);
    }

    static Output event(ZnodeEvent event) {
        int connected = 3;
        return header(-1, event.zxid(), Reply.OK).int32(switch (event.type()) {
            case CREATED -> 1;
            case DELETED -> 2;
            case DATA -> 3;
            case CHILDREN -> 4;
        }).int32(connected).text(event.path());
    }

    Output flag(boolean flag) {
        room(1).put((byte) (flag ? 1 : 0));
        return this;
    }

    Output int32(int number) {
        room(Integer.BYTES).putInt(number);
        return this;
    }

    Output int64(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    Output buffer(@Nullable ByteBuffer buffer) {
        return buffer == null ? int32(-1) : int32(buffer.remaining()).append(buffer.duplicate());
    }

    Output text(String text) {
        return buffer(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    <T> Output list(List<T> list, BiConsumer<Output, T> element) {
        int32(list.size());
        list.forEach(one -> element.accept(this, one));
        return this;
    }

    Output acl(Acl acl) {
        return list(acl.entries(), (out, entry) -> out.int32(entry.permissions()).text(entry.identity().scheme())
                .text(entry.identity().id()));
    }

    Output stat(Znode node) {
        int64(node.birth().zxid()).int64(node.content().zxid()).int64(node.birth().time()).int64(node.content().time());
        int32(node.content().version()).int32(node.children().version()).int32(node.aclVersion())
                .int64(node.birth().owner());
        return int32(Math.max(0, node.content().length())).int32(node.children().count()).int64(node.children().zxid());
    }

    /** Begins the result of a step of a multi. */
    Output step(OpCode type) {
        return int32(type.number).flag(false).int32(Reply.OK);
    }

    Output failedStep(int code) {
        return int32(-1).flag(false).int32(code).int32(code);
    }

    Output endOfSteps() {
        return int32(-1).flag(true).int32(-1);
    }

    Output append(Output other) {
        return append(other.bytes.slice(0, other.size()));
    }

    private Output append(ByteBuffer more) {
        room(more.remaining()).put(more);
        return this;
    }

    int size() {
        return bytes.position();
    }

    byte[] toBytes() {
        byte[] all = new byte[size()];
        bytes.get(0, all);
        return all;
    }

    private ByteBuffer room(int length) {
        if (bytes.remaining() < length) {
            bytes = ByteBuffer.allocate(2 * bytes.capacity() + length).put(bytes.flip());
        }
        return bytes;
    }
}
