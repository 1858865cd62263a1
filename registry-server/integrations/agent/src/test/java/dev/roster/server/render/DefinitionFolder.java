package dev.roster.server.render;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder of definitions, whose files are written beside it. */
record DefinitionFolder(Path directory) {

    Path path() throws IOException {
        return Files.createDirectories(directory.resolve("files"));
    }

    /** Adds a definition, and returns where its file will be. */
    Path define(String name, String template, String... lines) throws IOException {
        Files.writeString(path().resolve(name + ".ftl"), template);
        Files.writeString(path().resolve(name + ".yaml"),
                "template: %1$s.ftl\nto: ../%1$s\nsyntax: text\n".formatted(name) + String.join("\n", lines));
        return directory.resolve(name);
    }
}
