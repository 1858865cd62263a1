package dev.roster.cli.connection;

import dev.roster.cli.command.Json;
import dev.roster.cli.command.PrivateFile;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The file in which {@code login} keeps servers and tokens by name.
 *
 * @param format {@value #FORMAT}; format 1 has no users
 * @param current the name of the one that commands use, null for none
 */
record Contexts(int format, @Nullable String current, SortedMap<String, Context> contexts) {
    private static final int FORMAT = 2;

    /**
     * @param issued whether {@code login} created the token, which {@code logout} then revokes
     * @param user who signed in with a password; null after a token
     */
    record Context(List<String> urls, String token, boolean issued, @Nullable String caFile, String namespace,
            @Nullable String user) {
        Context {
            urls = List.copyOf(urls);
            Objects.requireNonNull(token);
            Objects.requireNonNull(namespace);
        }
    }

    Contexts {
        contexts = new TreeMap<>(Map.copyOf(contexts));
    }

    private static Optional<Path> file(Terminal terminal) {
        return terminal.variable("ROSTER_CLI_HOME").map(Path::of)
                .or(() -> terminal.variable("XDG_CONFIG_HOME").or(() -> terminal.variable("APPDATA"))
                        .map(folder -> Path.of(folder, "roster")))
                .or(() -> terminal.variable("HOME").map(home -> Path.of(home, ".config", "roster")))
                .map(folder -> folder.resolve("contexts.json"));
    }

    static Contexts read(Terminal terminal) throws Refused {
        Path file = file(terminal).filter(Files::exists).orElse(null);
        if (file == null) {
            return new Contexts(FORMAT, null, new TreeMap<>());
        }
        try {
            Contexts found = Json.MAPPER.readValue(Files.readAllBytes(file), Contexts.class);
            if (found != null && found.format >= 1 && found.format <= FORMAT) {
                return found;
            }
        } catch (IOException | JacksonException e) {
            // The parser's message could quote a token.
        }
        throw new Refused(file + " is unreadable, damaged or from a newer version. Remove it, and run 'roster login'.");
    }

    void write(Terminal terminal) throws IOException, Refused {
        Path file = file(terminal).orElseThrow(
                () -> new Refused("There is no home folder. Set ROSTER_CLI_HOME to a folder for the contexts."));
        Files.createDirectories(file.getParent());
        PrivateFile.write(file, out -> out.write(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(this)));
    }

    Context get(String name) throws Refused {
        return Optional.ofNullable(contexts.get(name)).orElseThrow(() -> new Refused("There is no context '" + name
                + "', only " + contexts.keySet() + ". 'roster login " + name + " --url=…' creates it."));
    }

    /** Adds or replaces a context, and makes it the current one. */
    Contexts with(String name, Context context) {
        Contexts next = new Contexts(FORMAT, name, contexts);
        next.contexts.put(name, context);
        return next;
    }

    Contexts without(String name) {
        Contexts next = new Contexts(FORMAT, name.equals(current) ? null : current, contexts);
        next.contexts.remove(name);
        return next;
    }
}
