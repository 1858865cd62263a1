package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Each operation of the API has a line in the folder {@code operations} beside this class: the page on which people reach it, by method and
 * path, or "- " and why no page does.
 */
class ConsoleOperationsTest extends ServerTest {
    private static final Pattern OPERATION = Pattern.compile("operationId: (\\w+)");

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    private record Line(String operation, String page) {}

    @Test
    void decidesAboutEveryOperationOfTheApi() throws IOException {
        String document = new ClassPathResource("openapi.yaml").getContentAsString(StandardCharsets.UTF_8);
        List<String> operations = OPERATION.matcher(document).results().map(found -> found.group(1)).toList();

        assertThat(operations).hasSizeGreaterThan(100);
        assertThat(lines()).extracting(Line::operation).containsExactlyInAnyOrderElementsOf(operations);
    }

    @Test
    void namesAPageThatIsThereOrAReason() throws IOException {
        Set<String> pages = new HashSet<>();
        requestMappingHandlerMapping.getHandlerMethods().keySet()
                .forEach(info -> info.getMethodsCondition().getMethods()
                        .forEach(method -> info.getPatternValues().forEach(path -> pages.add(method + " " + path))));
        pages.removeIf(page -> !page.contains(" /console"));

        assertThat(lines()).filteredOn(line -> !line.page.matches("- \\S.+") && !pages.contains(line.page)).isEmpty();
    }

    private static List<Line> lines() throws IOException {
        List<Line> lines = new ArrayList<>();
        for (Resource table : new PathMatchingResourcePatternResolver()
                .getResources("classpath:dev/roster/server/console/operations/*.txt")) {
            table.getContentAsString(StandardCharsets.UTF_8).lines().map(line -> line.split("\\|", 2))
                    .forEach(cells -> lines.add(new Line(cells[0].strip(), cells[1].strip())));
        }
        return lines;
    }
}
