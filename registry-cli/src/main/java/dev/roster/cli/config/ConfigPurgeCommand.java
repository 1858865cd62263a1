package dev.roster.cli.config;

import dev.roster.api.config.HistoryPurge;
import dev.roster.api.config.PurgedVersions;
import dev.roster.cli.command.Refused;
import dev.roster.internal.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Previews a purge of history, and applies a saved preview. */
@Command(name = "purge", description = "Previews or deletes the versions that the history policy leaves out.", footer = "%nExample: bin/roster config purge --namespace=staging --save=purge.json")
final class ConfigPurgeCommand implements Callable<String> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Option(names = "--deleted-items", description = "Also lists the documents of deleted items, which then cannot be undeleted.")
    private boolean deletedItems;

    @Option(names = "--save", paramLabel = "FILE", description = "Saves the preview for --apply.")
    private @Nullable Path save;

    @Option(names = "--apply", paramLabel = "FILE", description = "Deletes the versions of a saved preview for good, and no others.")
    private @Nullable Path apply;

    private record Saved(@Nullable String server, @Nullable String namespace, @Nullable HistoryPurge purge) {}

    @Override
    public String call() throws IOException, Refused {
        if (apply != null && (save != null || deletedItems)) {
            throw new Refused("--apply deletes what its file lists. Leave out --save and --deleted-items.");
        }
        String path = config.path() + "/history-purge";
        return apply == null ? preview(path) : apply(path, apply);
    }

    private String preview(String path) throws IOException, Refused {
        HistoryPurge preview = read(config.server.get(path + "?deletedItems=" + deletedItems));
        if (save != null) {
            Files.writeString(save, JsonMapper.shared()
                    .writeValueAsString(new Saved(config.server.addresses(), config.namespace(), preview)));
        }
        if (items(preview).isEmpty()) {
            return "There is nothing to purge in " + config.namespace() + ". 'config retention' keeps fewer versions"
                    + (deletedItems ? "." : ", and --deleted-items adds deleted items.");
        }
        return table(preview, "This would delete")
                + (Boolean.TRUE.equals(preview.more()) ? " More items follow in the next preview." : "")
                + " Nothing was changed. To delete them for good, "
                + (save == null
                        ? "repeat this with --save=FILE, and then give --apply=FILE."
                        : "give --apply=" + save + ".");
    }

    private String apply(String path, Path file) throws IOException, Refused {
        Saved saved = saved(file);
        if (!config.namespace().equals(saved.namespace()) || !config.server.addresses().equals(saved.server())) {
            throw new Refused(
                    file + " is a preview of another namespace or server. Give --namespace=" + saved.namespace()
                            + " --url=" + saved.server() + ", or make a new preview.");
        }
        return table(read(config.server.call("POST", path, JsonMapper.shared().writeValueAsString(saved.purge()))),
                "Deleted");
    }

    private static Saved saved(Path file) throws IOException, Refused {
        try {
            Saved saved = Files.isRegularFile(file)
                    ? JsonMapper.shared().readValue(Files.readAllBytes(file), Saved.class)
                    : null;
            if (saved != null && saved.purge() != null) {
                return saved;
            }
        } catch (JacksonException e) {
            // Reported below, like a missing file.
        }
        throw new Refused("--apply=" + file + " is not a saved preview. Make one with --save=" + file + ".");
    }

    private static HistoryPurge read(InputStream response) throws IOException {
        try (response) {
            return JsonMapper.shared().readValue(response, HistoryPurge.class);
        }
    }

    private static List<PurgedVersions> items(HistoryPurge purge) {
        return Objects.requireNonNullElse(purge.items(), List.of());
    }

    private static String table(HistoryPurge purge, String verb) {
        StringBuilder text = new StringBuilder();
        long count = 0;
        long bytes = 0;
        for (PurgedVersions item : items(purge)) {
            long size = Objects.requireNonNullElse(item.bytes(), 0L);
            text.append("%10s  %s: versions %s%n".formatted(Sizes.text(size), item.item(), item.ranges()));
            count += Objects.requireNonNull(item.versions()).size();
            bytes += size;
        }
        return text + verb + " " + count + (count == 1 ? " version, " : " versions, ") + Sizes.text(bytes) + ".";
    }
}
