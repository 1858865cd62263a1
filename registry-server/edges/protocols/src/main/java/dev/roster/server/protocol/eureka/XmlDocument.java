package dev.roster.server.protocol.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.problem.ProblemKind;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.io.Writer;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Eureka's XML. Names of metadata become names of elements, with the escapes that Eureka's clients undo: {@code __} for an underscore,
 * {@code _-} for a dollar sign, and {@code _.} with four hexadecimal digits for any other character that a name must not have.
 */
final class XmlDocument implements Document {

    /** An instance has four levels. */
    private static final int MAX_DEPTH = 8;

    private static final Pattern ESCAPE = Pattern.compile("_(_|-|\\.\\p{XDigit}{4})");
    private static final Pattern UNFIT_FOR_NAME = Pattern.compile("^[^A-Za-z]|[^A-Za-z0-9.-]");
    private static final Pattern UNFIT_FOR_TEXT = Pattern
            .compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]");

    private final Writer out;
    private final XMLStreamWriter xml;

    private interface Step {
        void run() throws XMLStreamException, IOException;
    }

    XmlDocument(OutputStream stream) {
        out = new BufferedWriter(new OutputStreamWriter(stream, UTF_8));
        try {
            xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a body into the tree that its JSON would give. A DOCTYPE is rejected, so no entity is resolved. */
    static JsonNode read(byte[] body) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(new String(body, UTF_8)));
            reader.nextTag();
            return JsonNodeFactory.instance.objectNode().set(reader.getLocalName(), readElement(reader, 1));
        } catch (XMLStreamException e) {
            String place = e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNumber();
            throw Reply.refusal(ProblemKind.MALFORMED_REQUEST, "The body cannot be read" + place
                    + ", expected XML of at most " + MAX_DEPTH + " levels without a document type");
        }
    }

    private static JsonNode readElement(XMLStreamReader reader, int depth) throws XMLStreamException {
        if (depth > MAX_DEPTH) {
            throw new XMLStreamException("too deep", reader.getLocation());
        }
        ObjectNode children = JsonNodeFactory.instance.objectNode();
        String enabled = reader.getAttributeValue(null, "enabled");
        StringBuilder text = new StringBuilder();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                children.set(unescape(reader.getLocalName()), readElement(reader, depth + 1));
            } else if (reader.isCharacters()) {
                text.append(reader.getText());
            }
        }
        if (enabled != null) {
            children.put("$", text.toString()).put("@enabled", enabled);
        }
        return children.isEmpty() ? children.stringNode(text.toString()) : children;
    }

    private static String unescape(String name) {
        return ESCAPE.matcher(name).replaceAll(escape -> Matcher.quoteReplacement(switch (escape.group(1)) {
            case "_" -> "_";
            case "-" -> "$";
            default -> Character.toString(HexFormat.fromHexDigits(escape.group(1).substring(1)));
        }));
    }

    private static String escape(String name) {
        return UNFIT_FOR_NAME.matcher(name).replaceAll(unfit -> switch (unfit.group()) {
            case "_" -> "__";
            case "$" -> "_-";
            default -> unfit.group().chars().mapToObj("_.%04x"::formatted).collect(Collectors.joining());
        });
    }

    @Override
    public void element(String name, Runnable content) {
        write(() -> {
            xml.writeStartElement(name);
            content.run();
            xml.writeEndElement();
        });
    }

    @Override
    public <T> void elements(String name, Iterable<T> items, Consumer<T> content) {
        items.forEach(item -> element(name, () -> content.accept(item)));
    }

    @Override
    public void type(String className) {
        write(() -> xml.writeAttribute("class", className));
    }

    @Override
    public void text(String name, String value) {
        element(name, () -> write(() -> xml.writeCharacters(UNFIT_FOR_TEXT.matcher(value).replaceAll("?"))));
    }

    @Override
    public void entry(String name, String value) {
        text(escape(name), value);
    }

    @Override
    public void number(String name, long value) {
        text(name, Long.toString(value));
    }

    @Override
    public void port(String name, long port, String enabled) {
        element(name, () -> write(() -> {
            xml.writeAttribute("enabled", enabled);
            xml.writeCharacters(Long.toString(port));
        }));
    }

    @Override
    public void override(String status) {
        text("overriddenstatus", status);
    }

    @Override
    public void close() {
        write(() -> {
            xml.close();
            out.close();
        });
    }

    /** The stream is in memory, so only a bug makes a step fail. */
    private static void write(Step step) {
        try {
            step.run();
        } catch (XMLStreamException | IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
