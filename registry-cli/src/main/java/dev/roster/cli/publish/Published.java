package dev.roster.cli.publish;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.NamespaceApi;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a write has done.
 *
 * @param changeSet the one that it has opened instead of publishing, or null
 */
public record Published(List<Version> versions, @Nullable Long changeSet) {
    public enum Status {
        PUBLISHED, STAGED, UNCHANGED, DELETED
    }

    /** The version of an item that has the wanted text. */
    public record Version(String item, long version, Status status) {
        public static Version of(String item, ConfigVersion made) {
            return of(item, made.version(), made.action());
        }

        public static Version of(String item, long version, ConfigVersion.Action action) {
            return new Version(item, version, switch (action) {
                case STAGED -> Status.STAGED;
                case DELETED -> Status.DELETED;
                default -> Status.PUBLISHED;
            });
        }

        /** Looks up a version that an answer has only numbered. */
        public static Version find(NamespaceApi api, String item, long version) {
            return api.list(api.get("/configs/{item}/versions", item), ConfigVersion.class, NamespaceApi.PAGE).stream()
                    .filter(one -> one.version() == version).findFirst().map(one -> of(item, one))
                    .orElse(new Version(item, version, Status.PUBLISHED));
        }

        String line() {
            return item + " version " + version + ": "
                    + (status == Status.STAGED ? "staged; a gray release rolls it out" : Table.cell(status));
        }
    }

    public static Published of(Version version) {
        return new Published(List.of(version), null);
    }

    public static Published unchanged(ConfigItem item) {
        return of(new Version(item.name(), item.version(), Status.UNCHANGED));
    }
}
