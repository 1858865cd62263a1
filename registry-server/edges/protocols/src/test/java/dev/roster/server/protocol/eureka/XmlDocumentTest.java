package dev.roster.server.protocol.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.problem.ProblemException;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlDocumentTest {

    @ParameterizedTest
    @ValueSource(strings = {"management.port", "a_b", "_-", "$", "1st", "k8s.io/name", "a:b", "two words", "<&>",
            "größe", "😀", "_.0041"})
    void carriesMetadataOfAnyName(String name) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Document document = new XmlDocument(out)) {
            document.element("metadata", () -> document.entry(name, "<a> & 😀\0"));
        }

        assertThat(XmlDocument.read(out.toByteArray()).path("metadata").required(name).asString())
                .isEqualTo("<a> & 😀?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "<a>", "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>",
            "<a><a><a><a><a><a><a><a><a/></a></a></a></a></a></a></a></a>"})
    void refusesWhatIsNoPlainDocument(String body) {
        assertThatThrownBy(() -> XmlDocument.read(body.getBytes(UTF_8))).isInstanceOf(ProblemException.class);
    }
}
