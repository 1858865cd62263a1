package dev.roster.server.agent.relay;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http.compression.EncodingException;
import org.eclipse.jetty.http.compression.NBitIntegerDecoder;
import org.eclipse.jetty.http.compression.NBitStringDecoder;
import org.eclipse.jetty.http.compression.NBitStringEncoder;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;
import org.eclipse.jetty.http2.parser.Parser;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a URL as {@code :authority}, which etcd's client 3.4 sends in maintenance calls. Jetty would close the connection
 * while it decodes the header, so the scheme is removed from the encoded block (RFC 7541, section 6). The client's
 * indexes stay valid: a shorter entry evicts less from the dynamic table.
 */
final class UrlAuthorityDecoder extends HpackDecoder {
    private static final String SCHEME = "http://";

    /** Of {@code :authority} in the static table. */
    private static final int AUTHORITY_INDEX = 1;

    private UrlAuthorityDecoder(Parser parser) {
        super(parser.getHpackDecoder().getMaxHeaderListSize(), parser::getBeginNanoTime);
    }

    /** Replaces the decoder of a parser that has read nothing yet. Jetty has no setting for that. */
    static void installIn(Parser parser) {
        try {
            replaceField(parser, "hpackDecoder", new UrlAuthorityDecoder(parser));
            parser.init((Parser.Listener) replaceField(parser, "listener", null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Jetty's HTTP/2 parser has other fields", e);
        }
    }

    /** Returns the previous value. */
    private static Object replaceField(Parser parser, String name, @Nullable Object value)
            throws ReflectiveOperationException {
        Field field = Parser.class.getDeclaredField(name);
        field.setAccessible(true);
        Object previous = field.get(parser);
        field.set(parser, value);
        return previous;
    }

    @Override
    public MetaData decode(ByteBuffer block) throws HpackException.SessionException, HpackException.StreamException {
        ByteBuffer rest = block.duplicate();
        try {
            while (rest.hasRemaining()) {
                int first = rest.get(rest.position());
                boolean isIndexed = (first & 0x80) != 0;
                boolean isResize = (first & 0xe0) == 0x20;
                int index = integer(rest, isIndexed ? 7 : isResize ? 5 : (first & 0x40) != 0 ? 6 : 4);
                if (isIndexed || isResize) {
                    continue;
                }
                if (index == 0) {
                    // Pseudo-headers come first, and have their names in the static table.
                    break;
                }
                int start = rest.position();
                String value = string(rest);
                if (index == AUTHORITY_INDEX && value.startsWith(SCHEME)) {
                    return super.decode(replace(block, start, value.substring(SCHEME.length()), rest));
                }
            }
        } catch (EncodingException | ArithmeticException _) {
            // Jetty's decoder reports it.
        }
        return super.decode(block);
    }

    private static ByteBuffer replace(ByteBuffer block, int start, String value, ByteBuffer rest) {
        ByteBuffer changed = ByteBuffer.allocate(block.remaining() + NBitStringEncoder.octetsNeeded(8, value, false));
        changed.put(block.duplicate().limit(start));
        NBitStringEncoder.encode(changed, 8, value, false);
        block.position(block.limit());
        return changed.put(rest).flip();
    }

    private static int integer(ByteBuffer bytes, int prefixBits) {
        NBitIntegerDecoder decoder = new NBitIntegerDecoder();
        decoder.setPrefix(prefixBits);
        return decoder.decodeInt(bytes);
    }

    /** Returns "" if it is cut off. */
    private static String string(ByteBuffer bytes) throws EncodingException {
        NBitStringDecoder decoder = new NBitStringDecoder();
        decoder.setPrefix(8);
        return Objects.requireNonNullElse(decoder.decode(bytes), "");
    }
}
