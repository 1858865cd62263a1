package dev.roster.cli.admin;

import dev.roster.api.manifest.ManifestFiles;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the manifests that {@link ApplyCommand} reads. */
@Command(name = "export", description = "Writes the YAML files that 'apply' reads. For configuration items, use 'config export'.", footer = "%nExample: bin/roster export platform")
public final class ExportCommand implements Callable<@Nullable String> {

    private final PrintStream out;

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Parameters(paramLabel = "FILE|FOLDER", arity = "0..1", description = "One file if it ends with .yaml or .yml, otherwise a folder. Default: standard output.")
    private Path target = Path.of("-");

    @Option(names = "--namespace", paramLabel = "NAME", description = "Only this namespace, without users and groups.")
    private @Nullable String namespace;

    @Option(names = "--overwrite", description = "Replace existing files.")
    private boolean overwrite;

    public ExportCommand(PrintStream out) {
        this.out = out;
    }

    @Override
    public @Nullable String call() throws IOException, Refused {
        Map<String, String> files;
        try (InputStream response = server.get(
                "/api/v1/manifests" + (namespace == null ? "" : "?namespace=" + AccessCommand.encode(namespace)))) {
            files = Json.MAPPER.readValue(response, ManifestFiles.class).files();
        } catch (Refused e) {
            throw ApplyCommand.explained(e);
        }
        String joined = String.join("---\n", files.values());
        if (target.toString().equals("-")) {
            // UTF-8 whatever the locale, since this is usually redirected.
            out.writeBytes(joined.getBytes(StandardCharsets.UTF_8));
            if (out.checkError()) {
                throw new Refused("Cannot write to standard output.");
            }
            return null;
        }
        if (target.toString().matches("(?i).*\\.ya?ml")) {
            return write(Map.of(target, joined), Files.exists(target) ? List.of(target) : List.of());
        }
        Map<Path, String> paths = new TreeMap<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            if (!file.getKey().matches("([a-z]+/)?[a-z0-9-]+\\.yaml")) {
                throw new Refused("The server sent an invalid file name: " + file.getKey());
            }
            paths.put(target.resolve(file.getKey()), file.getValue());
        }
        return write(paths, Files.exists(target) ? ManifestFolder.list(target) : List.of());
    }

    private String write(Map<Path, String> files, List<Path> existing) throws IOException, Refused {
        if (!overwrite && !existing.isEmpty()) {
            throw new Refused(existing.get(0) + " already exists. Choose another target, or use --overwrite.");
        }
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.createDirectories(file.getKey().toAbsolutePath().getParent());
            Files.writeString(file.getKey(), file.getValue());
        }
        return target + ": " + files.size() + (files.size() == 1 ? " file" : " files") + existing.stream()
                .filter(file -> !files.containsKey(file)).sorted()
                .map(file -> "\nKept " + file + ", which is not part of this export.")
                .collect(Collectors.joining());
    }
}
