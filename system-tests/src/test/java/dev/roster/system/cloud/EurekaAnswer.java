package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns an answer into facts by path, so that the order of applications, instances and fields does not count, and all else does. */
final class EurekaAnswer {

    private final Map<String, String> facts = new TreeMap<>();

    private EurekaAnswer() {}

    static Map<String, String> facts(HttpResponse<byte[]> response) {
        EurekaAnswer answer = new EurekaAnswer();
        answer.facts.put("code", Integer.toString(response.statusCode()));
        if (response.body().length > 0) {
            try {
                answer.addBody(response);
            } catch (IOException | SAXException | ParserConfigurationException e) {
                throw new AssertionError("the answer to " + response.request() + " cannot be read", e);
            }
        }
        return answer.facts;
    }

    private void addBody(HttpResponse<byte[]> response) throws IOException, SAXException, ParserConfigurationException {
        if (response.statusCode() >= 400) {
            facts.put("error", new String(response.body(), UTF_8));
            return;
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        String encoding = response.headers().firstValue("Content-Encoding").orElse("");
        facts.putAll(Map.of("type", type, "encoding", encoding));
        InputStream bytes = new ByteArrayInputStream(response.body());
        try (InputStream in = encoding.equals("gzip") ? new GZIPInputStream(bytes) : bytes) {
            if (type.contains("json")) {
                add("", JsonMapper.shared().readTree(in));
            } else {
                add("", DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(in)
                        .getDocumentElement());
            }
        }
    }

    private void add(String path, JsonNode node) {
        if (node.isEmpty()) {
            put(path, node.toString());
        } else if (node.isArray()) {
            node.forEach(item -> add(path + "[" + item.path(item.has("name") ? "name" : "instanceId").asString() + "]",
                    item));
        } else {
            node.forEachEntry((name, value) -> add(path + "/" + name, value));
        }
    }

    private void add(String parent, Element element) {
        List<Element> children = Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(Element.class::isInstance).map(Element.class::cast).toList();
        boolean listed = !parent.isEmpty() && Set.of("application", "instance").contains(element.getTagName());
        String path = parent + "/" + element.getTagName()
                + (listed ? "[" + children.getFirst().getTextContent() + "]" : "");
        NamedNodeMap attributes = element.getAttributes();
        IntStream.range(0, attributes.getLength()).mapToObj(attributes::item)
                .forEach(attribute -> put(path + "/@" + attribute.getNodeName(), attribute.getNodeValue()));
        if (children.isEmpty()) {
            put(path, element.getTextContent());
        }
        children.forEach(child -> add(path, child));
    }

    private void put(String path, String value) {
        assertThat(facts.put(path, value)).as("a second %s", path).isNull();
    }
}
