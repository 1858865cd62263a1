package dev.roster.server.config.transfer;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the names in a zip file. They are UTF-8, whether or not bit 11 is set, or in the creator's code page,
 * possibly with a UTF-8 copy in extra field 0x7075 (PKWARE APPNOTE 6.3.10, 4.4.4, 4.6.9 and appendix D). The last
 * resort is IBM 437, as the appendix specifies, which maps every byte to a distinct character.
 *
 * @param said the fallback encoding for names that are not UTF-8, null if not given
 */
record ZipNames(@Nullable Charset said) {
    private static final Charset CODE_PAGE_437 = Charset.forName("IBM437");
    private static final int UNICODE_PATH = 0x7075;
    private static final int UNICODE_PATH_HEADER = 5;

    /**
     * Returns the path of an entry, with slashes where programs for Windows write backslashes.
     *
     * @param at where the entry is in the central directory
     * @param header the length of the header before the name
     */
    String path(ByteBuffer archive, int at, int header) {
        int length = u16(archive, at + 28);
        byte[] name = new byte[length];
        archive.get(at + header, name);
        String path = utf8(name);
        if (path == null) {
            path = unicodePath(archive, at + header + length, u16(archive, at + 30), name);
        }
        if (path == null && said != null) {
            path = new String(name, said);
        }
        if (path == null) {
            // The second byte of a character may look like a backslash here, so backslashes are not converted.
            return new String(name, CODE_PAGE_437);
        }
        String separated = path.replace('\\', '/');
        return separated.startsWith("./") ? separated.substring(2) : separated;
    }

    /** Returns the comment of the archive. */
    String comment(ByteBuffer comment) {
        return StandardCharsets.ISO_8859_1.decode(comment).toString();
    }

    private static @Nullable String utf8(byte[] name) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(name)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    private static @Nullable String unicodePath(ByteBuffer archive, int from, int length, byte[] name) {
        for (int at = from; at + 4 <= from + length; at += 4 + u16(archive, at + 2)) {
            int size = u16(archive, at + 2);
            if (u16(archive, at) == UNICODE_PATH && size > UNICODE_PATH_HEADER && at + 4 + size <= from + length) {
                CRC32 checksum = new CRC32();
                checksum.update(name);
                if (archive.getInt(at + 5) == (int) checksum.getValue()) {
                    byte[] path = new byte[size - UNICODE_PATH_HEADER];
                    archive.get(at + 4 + UNICODE_PATH_HEADER, path);
                    return utf8(path);
                }
            }
        }
        return null;
    }

    private static int u16(ByteBuffer archive, int at) {
        return Short.toUnsignedInt(archive.getShort(at));
    }
}
