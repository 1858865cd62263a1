package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.roster.api.Problem;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.server.ServerTest;
import dev.roster.server.web.ParameterInterceptor.KnownParameters;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Whoever misspells a query parameter is told, and gets nothing that they did not ask for. */
class KnownParametersTest extends ServerTest {
    private static final String PLACE = "/api/v1/namespaces/misspelt/";

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    @Test
    void importsNothingForAMisspeltPreview() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("oops.yaml"));
            zip.write("a: 1\n".getBytes(StandardCharsets.UTF_8));
        }
        HttpResponse<String> response = send(asAdmin(PLACE + "config-imports?previev=true")
                .header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofByteArray(archive.toByteArray())));

        assertThat(response.statusCode()).isEqualTo(400);
        Problem problem = problem(response);
        assertThat(problem.code()).isEqualTo("invalid-argument");
        assertThat(problem.detail())
                .isEqualTo("previev: there is no such query parameter here; the nearest is preview");
        assertThat(problem.violations()).singleElement().satisfies(violation -> {
            assertThat(violation.field()).isEqualTo("previev");
            assertThat(violation.expected())
                    .isEqualTo("one of the query parameters changeSet, comment, conflict, dataKey, documentsOf, "
                            + "encoding, environment, file, folder, format, id, keepExtensions, keepFolder, label, prefix, preview, "
                            + "searchPaths, skipMalformed, source");
        });
        assertThat(send(asAdmin(PLACE + "configs")).body()).contains("\"items\":[]");
    }

    /** Answers that are kept by the words of a request are no way around it. */
    @Test
    void refusesWhatLooksLikeAKnownLookup() {
        String service = PLACE + "services/sleepy";
        assertThat(send(json(asAdmin(service + "/instances/one"), "PUT",
                "{\"host\":\"127.0.0.1\",\"port\":1,\"status\":\"down\"}")).statusCode()).isEqualTo(201);
        for (int i = 0; i < 3; i++) {
            assertThat(read(send(asAdmin(service)), ServiceInstances.class).instances()).hasSize(1);
            assertThat(read(send(asAdmin(service + "?healthy=true")), ServiceInstances.class).instances()).isEmpty();
            assertThat(problem(send(asAdmin(service + "?helthy=true"))).detail()).endsWith("the nearest is healthy");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services?limit=1&limit=2                         | limit       | 2 values | one value
            services?prefix=a&prefix=b&prefix=c              | prefix      | 3 values | one value
            services/sleepy?healthy=true&healthy=true        | healthy     | 2 values | one value
            effective-config?application=a&application=b     | application | 2 values | one value
            configs/x/comparison?from=1&from=2               | from        | 2 values | one value
            configs/x?consistency=local&consistency=local    | consistency | 2 values | one value
            publish-rules?force                              | force       |          | one of the query parameters consistency
            """)
    void namesWhatIsWrongInWordsOfTheCaller(String request, String field, String value, String expected) {
        HttpResponse<String> response = send(asAdmin(PLACE + request));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).doesNotContain("java", "String", "[]\"");
        assertThat(problem(response).violations()).singleElement().satisfies(violation -> {
            assertThat(violation.field()).isEqualTo(field);
            assertThat(violation.value()).isEqualTo(value);
            assertThat(violation.expected()).isEqualTo(expected);
        });
    }

    @Test
    void takesSeveralWhereThereMayBeSeveral() {
        assertThat(send(asAdmin("/api/v1/config-search?label=a=b&label=c=d")).statusCode()).isEqualTo(200);
        assertThat(send(asAdmin(PLACE + "services/nobody/instances?tag=a&tag=b")).statusCode()).isIn(200, 404);
    }

    /** All that the client of d517db3 sends; {@code consistency} comes with whatever it reads. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | identity                                                              | consistency
            GET    | users                                                                 | limit cursor consistency
            GET    | tokens                                                                | limit cursor consistency
            GET    | cluster                                                               | consistency
            GET    | namespaces                                                            | consistency
            POST   | watch                                                                 | consistency
            GET    | namespaces/{namespace}/configs                                        | prefix limit cursor consistency
            GET    | namespaces/{namespace}/configs/{item}                                 | secrets consistency
            GET    | namespaces/{namespace}/configs/{item}/versions                        | limit cursor consistency
            GET    | namespaces/{namespace}/configs/{item}/versions/{version}              | secrets consistency
            GET    | namespaces/{namespace}/configs/{item}/adoption                        | consistency
            GET    | namespaces/{namespace}/configs/{item}/gray-releases                   | consistency
            GET    | namespaces/{namespace}/configs/{item}/gray-releases/{version}         | consistency
            GET    | namespaces/{namespace}/services                                       | prefix limit cursor consistency
            GET    | namespaces/{namespace}/services/{service}                             | consistency
            GET    | namespaces/{namespace}/services/{service}/instances/{id}              | consistency
            POST   | namespaces/{namespace}/services/{service}/instances/{id}/drain        | wait
            GET    | namespaces/{namespace}/sessions                                       | limit cursor consistency
            GET    | namespaces/{namespace}/locks                                          | prefix limit cursor consistency
            GET    | namespaces/{namespace}/locks/{name}                                   | consistency
            PUT    | namespaces/{namespace}/locks/{name}/claims/{claim}                    | wait
            GET    | namespaces/{namespace}/elections                                      | prefix limit cursor consistency
            GET    | namespaces/{namespace}/elections/{name}                               | consistency
            PUT    | namespaces/{namespace}/elections/{name}/claims/{claim}                | wait
            GET    | namespaces/{namespace}/semaphores                                     | prefix limit cursor consistency
            GET    | namespaces/{namespace}/semaphores/{name}                              | consistency
            PUT    | namespaces/{namespace}/semaphores/{name}/claims/{claim}               | wait
            GET    | namespaces/{namespace}/barriers                                       | prefix limit cursor consistency
            GET    | namespaces/{namespace}/barriers/{name}                                | consistency
            PUT    | namespaces/{namespace}/barriers/{name}/arrivals/{arrival}             | wait
            GET    | namespaces/{namespace}/counters/{name}                                | consistency
            GET    | namespaces/{namespace}/queues/{name}                                  | consistency
            POST   | namespaces/{namespace}/queues/{name}/take                             | wait
            DELETE | namespaces/{namespace}/queues/{name}/items/{id}                       | session
            DELETE | namespaces/{namespace}/queues/{name}/items/{id}/taking                | session
            """)
    void takesWhatReleasedClientsSend(String method, String path, String parameters) {
        Map<String, String[]> given = new HashMap<>();
        List.of(parameters.split(" ")).forEach(name -> given.put(name, new String[]{"x"}));

        assertThatCode(() -> KnownParameters.of(handler(method, "/api/v1/" + path)).check(given))
                .doesNotThrowAnyException();
    }

    private HandlerMethod handler(String method, String path) {
        return requestMappingHandlerMapping.getHandlerMethods().entrySet().stream()
                .filter(one -> one.getKey().getPatternValues().contains(path) && one.getKey().getMethodsCondition()
                        .getMethods().stream().anyMatch(known -> known.name().equals(method)))
                .map(Map.Entry::getValue).findFirst().orElseThrow();
    }
}
