package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.PrivateField;
import io.atomix.utils.net.Address;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the sender's address, with which each direction of a connection begins, in place of Atomix's decoder. That one
 * does a reverse DNS lookup on the event loop, which stalls every connection of the loop while DNS is slow. Belongs
 * behind Atomix's handshake handler.
 */
final class SenderHeader extends ByteToMessageDecoder {

    private static final Logger LOG = LoggerFactory.getLogger(SenderHeader.class);

    /** This is the last handler during the handshake, and Netty would log a stack trace for each one that fails. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.warn("The handshake with {} failed: {}", context.channel().remoteAddress(), cause.getMessage());
        var _ = context.close();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws UnknownHostException {
        int length = in.getUnsignedByte(in.readerIndex());
        if (in.readableBytes() < 1 + length + Integer.BYTES) {
            return;
        }
        byte[] octets = new byte[length];
        in.skipBytes(1).readBytes(octets);
        InetAddress ip = InetAddress.getByAddress(octets);
        ChannelHandler decoder = context.pipeline().get("decoder");
        new PrivateField(decoder.getClass(), "senderAddress").set(decoder,
                new Address(ip.getHostAddress(), in.readInt(), ip));
        PrivateField state = new PrivateField(decoder.getClass(), "currentState");
        state.set(decoder, Arrays.stream(state.get(decoder).getClass().getEnumConstants())
                .filter(constant -> constant.toString().equals("READ_TYPE")).findFirst().orElseThrow());
        context.pipeline().remove(this);
    }
}
