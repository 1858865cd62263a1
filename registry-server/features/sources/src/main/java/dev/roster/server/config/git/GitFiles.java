package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.transfer.RepositoryFiles;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gives imports, checks and exports the names that Git sync uses. Thread-safe. */
public final class GitFiles implements RepositoryFiles {
    @Override
    public Optional<Map<String, FileItem>> items(ReadView view, NamespaceName namespace, List<String> paths,
            boolean all) {
        return GitSource.find(view, namespace).map(GitSource::location).map(location -> {
            String folder = location.folder() + "/";
            String top = paths.stream().anyMatch(path -> path.startsWith(folder)) ? folder : "";
            Predicate<String> included = location.filter().matcher();
            List<String> followed = paths.stream().filter(path -> path.startsWith(top))
                    .map(path -> path.substring(top.length())).filter(included).toList();
            Set<String> published = TrackedFile.all(view, namespace).keySet();
            Set<String> commit = new HashSet<>(followed);
            if (!all) {
                commit.addAll(published);
            }
            Map<String, Slot> slots = new Layout(location).of(commit);
            return followed.stream().collect(Collectors.toMap(path -> top + path, path -> {
                Slot slot = Objects.requireNonNull(slots.get(path));
                return new FileItem(slot.item(), slot.format(), slot.isDocument(), published.contains(path));
            }));
        });
    }

    /** Returns the files of an item in the applied commit; none unless its namespace follows Git. */
    public static List<String> files(ReadView view, ItemKey item) {
        return TrackedFile.all(view, item.namespace()).entrySet().stream()
                .filter(file -> file.getValue().item().equals(item.name())).map(Map.Entry::getKey).toList();
    }

    @Override
    public Map<ItemName, String> paths(ReadView view, NamespaceName namespace) {
        Map<ItemName, String> paths = new HashMap<>();
        TrackedFile.all(view, namespace).forEach((path, file) -> paths.put(file.item(), path));
        return paths;
    }
}
