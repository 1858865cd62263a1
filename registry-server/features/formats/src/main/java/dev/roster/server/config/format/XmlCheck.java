package dev.roster.server.config.format;

import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Validates XML event by event. Any DOCTYPE is rejected, because its entities allow reading local files (CWE-611) and
 * unbounded expansion (CWE-776).
 */
final class XmlCheck {
    private static final String EXPECTED = "well-formed XML 1.0 in UTF-8 without a document type, nested at most "
            + DocumentFormat.MAX_DEPTH + " deep";

    private static final XMLInputFactory FACTORY = factory();

    private XmlCheck() {}

    static Optional<DocumentError> firstFlaw(String content) {
        int doctype = doctype(content);
        if (doctype >= 0) {
            return flaw(content, doctype, "found a document type");
        }
        try {
            XMLStreamReader reader = FACTORY.createXMLStreamReader(new StringReader(content));
            return firstFlaw(content, reader);
        } catch (XMLStreamException e) {
            return flaw(content, e);
        }
    }

    private static Optional<DocumentError> firstFlaw(String content, XMLStreamReader reader) throws XMLStreamException {
        String encoding = reader.getCharacterEncodingScheme();
        if (encoding != null && !encoding.toUpperCase(Locale.ROOT).equals("UTF-8")) {
            return flaw(content, content.indexOf("encoding"), "found the encoding " + encoding);
        }
        int depth = 0;
        while (reader.hasNext()) {
            int event = reader.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                depth++;
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
            }
            if (depth > DocumentFormat.MAX_DEPTH) {
                return flaw(content, tagStart(content, reader.getLocation()),
                        "found nesting of more than " + DocumentFormat.MAX_DEPTH + " levels");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the offset of the DOCTYPE in the prolog, or -1. Scans by hand, because the parser would read the whole
     * DOCTYPE before reporting it.
     */
    private static int doctype(String content) {
        int at = content.startsWith("\uFEFF") ? 1 : 0;
        while (at < content.length()) {
            if (Character.isWhitespace(content.charAt(at))) {
                at++;
            } else if (content.startsWith("<!--", at)) {
                at = behind(content, "-->", at + 4);
            } else if (content.startsWith("<?", at)) {
                at = behind(content, "?>", at + 2);
            } else {
                return content.startsWith("<!DOCTYPE", at) ? at : -1;
            }
        }
        return -1;
    }

    private static int behind(String content, String end, int from) {
        int found = content.indexOf(end, from);
        return found < 0 ? content.length() : found + end.length();
    }

    /** Returns the start of the tag that ends before a location; a tag contains no other {@code <}. */
    private static int tagStart(String content, Location end) {
        return Math.max(0, content.lastIndexOf('<', end.getCharacterOffset() - 1));
    }

    private static Optional<DocumentError> flaw(String content, int offset, String problem) {
        return Optional.of(DocumentError.at(content, offset, problem, EXPECTED));
    }

    private static Optional<DocumentError> flaw(String content, XMLStreamException e) {
        Location where = e.getLocation();
        return where == null
                ? flaw(content, content.length(), problem(e))
                : Optional.of(new DocumentError(Math.max(1, where.getLineNumber()),
                        Math.max(1, where.getColumnNumber()), problem(e), EXPECTED));
    }

    /** Strips the parser's location prefix from its message. */
    private static String problem(XMLStreamException e) {
        String message = e.getMessage();
        int text = message == null ? -1 : message.indexOf("Message: ");
        return message == null ? "not XML" : text < 0 ? message : message.substring(text + "Message: ".length());
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, true);
        return factory;
    }
}
