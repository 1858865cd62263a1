package shapes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import shapes.Documents.Document;
import shapes.Documents.Step;

/** The application under test on plain Spring Cloud, where the item is a second file. */
class Running {

    ConfigurableApplicationContext context;

    void start(List<Class<?>> beans, Document document) {
        write("item.yml", document.item());
        run(beans, "file:item.yml");
    }

    final void run(List<Class<?>> beans, String item) {
        write("local.yml", Map.of());
        SpringApplication application = new SpringApplication(Shapes.class);
        application.addPrimarySources(beans);
        context = application.run("--shapes.item=" + item, "--spring.config.additional-location=file:local.yml");
    }

    /** Returns why the step was rejected, or null if it was applied. */
    RuntimeException apply(Step step) {
        write(step.local() ? "local.yml" : "item.yml", step.document().part(step.local()));
        try {
            // What POST /actuator/refresh calls.
            context.getBean(ContextRefresher.class).refresh();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /** Returns the properties that are reported as needing a restart or as unknown, with their states. */
    Map<String, String> notInEffect() {
        return Map.of();
    }

    private static void write(String file, Map<String, String> properties) {
        try {
            Files.writeString(Path.of(file), Document.yaml(properties));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
