package dev.roster.server.protocol.consul.catalog;

import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.name.ForeignNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One file of definitions.
 *
 * @param checks those outside any service
 * @param ignored its unknown keys
 */
record DefinitionFile(String name, List<DeclaredService> services, List<Fields> checks, List<String> ignored) {
    /** Limit (Consul): Size of a definition file. */
    private static final int MAX_BYTES = 1024 * 1024;

    /** Reads a file, or throws a {@link ConsulError} or {@link InvalidArgumentException} with the cause. */
    static DefinitionFile read(Path file, CheckReader reader) {
        String name = file.getFileName().toString();
        Fields fields = Fields.parseFile(text(file));
        List<String> ignored = KnownKeys.FILE.inFile(fields);
        Stream.of("name", "id", "address", "port", "tags", "meta").filter(fields::has).findFirst().ifPresent(key -> {
            throw ConsulError.invalid("top-level key", key, "it inside \"service\": {…} or \"check\": {…}");
        });
        List<DeclaredService> services = Stream.of("service", "services").flatMap(key -> fields.objects(key).stream())
                .map(service -> ServiceReader.read(service, "", reader).with(DeclaredService.FILE, name)).toList();
        List<Fields> checks = ServiceReader.checksOf(fields);
        return new DefinitionFile(name, services, checks, ignored);
    }

    /** Returns whether it has only unknown keys, as the settings of an agent have. */
    boolean isUnrelated() {
        return services.isEmpty() && checks.isEmpty() && !ignored.isEmpty();
    }

    private static String text(Path file) {
        if (ForeignNames.fold(file.toString()).endsWith(".hcl")) {
            throw new ConsulError(400, "HCL is not supported, expected JSON");
        }
        if (!Files.isRegularFile(file)) {
            throw new ConsulError(400, "It is not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new ConsulError(400, "It is larger than 1 MiB: split it");
            }
            String text = DecodedText.of(bytes, null).text();
            // An empty file is most likely being written.
            if (text.isBlank() || text.strip().equals("null")) {
                throw new ConsulError(400, "It is empty, expected JSON. Delete it to remove its services");
            }
            return text;
        } catch (IOException e) {
            throw new ConsulError(400, "It cannot be read: " + e);
        } catch (MalformedTextException e) {
            throw new ConsulError(400, "It " + e.getMessage());
        }
    }
}
