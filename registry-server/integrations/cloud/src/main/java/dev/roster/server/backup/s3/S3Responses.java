package dev.roster.server.backup.s3;

import dev.roster.server.backup.schedule.Storage.StoredFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Parses S3's XML responses. */
final class S3Responses {

    private S3Responses() {}

    /**
     * A page of a listing.
     *
     * @param objects named by their whole keys
     * @param next the continuation token, null on the last page
     */
    record Page(List<StoredFile> objects, @Nullable String next) {}

    static Page page(byte[] xml) throws IOException {
        List<StoredFile> objects = new ArrayList<>();
        try {
            Map<String, String> page = read(xml, "ListBucketResult",
                    object -> objects.add(new StoredFile(object.getOrDefault("Key", ""),
                            Long.parseLong(object.getOrDefault("Size", "")),
                            Instant.parse(object.getOrDefault("LastModified", "")))));
            boolean more = Boolean.parseBoolean(page.get("IsTruncated"));
            String next = page.getOrDefault("NextContinuationToken", "");
            if (more && next.isEmpty()) {
                throw new IOException(
                        "The storage returned a partial listing without a continuation token: it lacks ListObjectsV2");
            }
            return new Page(objects, more ? next : null);
        } catch (XMLStreamException | NumberFormatException | DateTimeException e) {
            throw new IOException(
                    "The endpoint did not return an S3 listing. Is it the address of a console or a proxy?", e);
        }
    }

    /** Returns the fields of an error; none if it is something else, such as the page of a proxy. */
    static Map<String, String> error(byte[] xml) {
        try {
            return read(xml, "Error", _ -> {});
        } catch (XMLStreamException e) {
            return Map.of();
        }
    }

    /** Returns the text of the root's children by name, and passes each {@code Contents} element to the consumer. */
    @SuppressWarnings("IfChainToSwitch")
    private static Map<String, String> read(byte[] xml, String root, Consumer<Map<String, String>> contents)
            throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader reader = factory
                .createXMLStreamReader(new StringReader(new String(xml, StandardCharsets.UTF_8)));
        reader.nextTag();
        if (!reader.getLocalName().equals(root)) {
            throw new XMLStreamException("expected " + root);
        }
        Map<String, String> outer = new HashMap<>();
        Map<String, String> inner = new HashMap<>();
        StringBuilder text = new StringBuilder();
        for (int depth = 1; depth > 0;) {
            int event = reader.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                depth++;
                text.setLength(0);
            } else if (event == XMLStreamConstants.CHARACTERS) {
                text.append(reader.getText());
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                if (depth == 3) {
                    inner.put(reader.getLocalName(), text.toString());
                } else if (depth == 2) {
                    if (reader.getLocalName().equals("Contents")) {
                        contents.accept(inner);
                    }
                    outer.put(reader.getLocalName(), text.toString());
                    inner = new HashMap<>();
                }
                depth--;
            }
        }
        return outer;
    }
}
