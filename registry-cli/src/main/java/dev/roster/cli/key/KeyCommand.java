package dev.roster.cli.key;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyWritten;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.config.DocumentOptions;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.connection.WatchCommand;
import dev.roster.client.KeyListener;
import dev.roster.client.KeyOperations;
import dev.roster.client.PutOptions;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.WatchStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions on the key-value store. */
@Command(name = "key", description = "Reads, writes, deletes and watches keys.", footer = "%nExample: bin/roster key get shop/banner")
public final class KeyCommand extends NamespaceOptions implements CommandGroup {
    @Override
    public List<Class<?>> actions() {
        return List.of(Get.class, Put.class, Delete.class, Watch.class);
    }

    @Command(name = "get", description = "Prints a value as it is, or lists keys.", footer = "%nExample: bin/roster key get shop/ --prefix")
    static final class Get extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        private String key = "";

        @Option(names = "--prefix", description = "All keys that begin with KEY.")
        private boolean prefix;

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            if (!prefix) {
                KeyEntry entry = api.client().keys().find(key).orElseThrow(
                        () -> new Refused("There is no key " + key + " in namespace " + api.namespace() + "."));
                return Result.ofContent(entry,
                        entry.value() == null
                                ? Base64.getDecoder().decode(Objects.toString(entry.valueBase64(), ""))
                                : entry.value().getBytes(StandardCharsets.UTF_8));
            }
            List<KeyEntry> all = api.list(api.get("/keys").query("prefix", key), KeyEntry.class, Integer.MAX_VALUE);
            Table table = new Table("KEY", "REVISION", "VALUE");
            all.forEach(one -> table.add(one.key(), one.modRevision(), value(one)));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "put", description = "Writes a key.", footer = "%nExample: bin/roster key put shop/banner closed --ttl=1h")
    static final class Put extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        private String key = "";

        @Parameters(index = "1", paramLabel = "VALUE", description = "Its value; - is standard input.")
        private String value = "";

        @Option(names = "--ttl", paramLabel = "DURATION", description = "Delete it after this time.")
        private @Nullable Duration ttl;

        @Option(names = "--if-revision", paramLabel = "NUMBER", description = "Only if it was last written at this revision; 0: only if it does not exist.")
        private @Nullable Long revision;

        @Override
        protected Result run(NamespaceApi api) throws IOException, Refused {
            PutOptions put = ttl == null ? PutOptions.none() : PutOptions.none().withTtl(ttl);
            if (revision != null) {
                put = revision == 0 ? put.ifAbsent() : put.ifWrittenAt(revision);
            }
            byte[] bytes = value.equals("-")
                    ? DocumentOptions.bytes(api.terminal(), value)
                    : value.getBytes(StandardCharsets.UTF_8);
            if (bytes.length == 0 && !value.isEmpty()) {
                throw new Refused("Standard input is empty. For an empty value, write '' instead of -.");
            }
            KeyWritten written = api.client().keys().put(key, bytes, put);
            return Result.of(written, key + ": revision " + written.revision());
        }
    }

    @Command(name = "delete", description = "Deletes a key. One that does not exist is no error.", footer = "%nExample: bin/roster key delete shop/banner")
    static final class Delete extends ApiCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        private String key = "";

        @Option(names = "--prefix", description = "All keys that begin with KEY.")
        private boolean prefix;

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            if (key.isEmpty()) {
                throw new Refused(ExitCode.USAGE,
                        "The key is empty, as from a variable that is not set. Name a key or prefix.");
            }
            long deleted = prefix
                    ? api.client().keys().deleteAll(key).deleted()
                    : api.client().keys().delete(key) ? 1 : 0;
            return Result.of(Map.of("deleted", deleted), deleted + " deleted");
        }
    }

    @Command(name = "watch", description = "Prints the current keys, and then each change.", footer = "%nExample: bin/roster key watch shop/ --prefix")
    static final class Watch extends WatchCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        private String key = "";

        @Option(names = "--prefix", description = "All keys that begin with KEY.")
        private boolean prefix;

        /** The revisions of the keys that exist, to tell what a second snapshot has changed. */
        private final Map<String, Long> known = new HashMap<>();

        @Override
        protected void read(NamespaceApi api) {
            api.client().api().tell(api.get("/keys").query("prefix", key).query("limit", 1));
        }

        @Override
        protected Supplier<WatchStatus> open(NamespaceApi api) {
            KeyListener listener = new KeyListener() {
                @Override
                public void onSnapshot(long revision, List<KeyEntry> keys) {
                    Set<String> gone = new TreeSet<>(known.keySet());
                    keys.forEach(one -> gone.remove(one.key()));
                    gone.forEach(name -> changed(new KeyChange(api.namespace(), name, revision, null)));
                    keys.forEach(one -> changed(new KeyChange(api.namespace(), one.key(), one.modRevision(), one)));
                }

                @Override
                public void onChange(long revision, List<KeyChange> changes) {
                    changes.forEach(Watch.this::changed);
                }

                @Override
                public void onRefused(RosterRejectedException reason) {
                    refuse(reason);
                }
            };
            KeyOperations keys = api.client().keys();
            return (prefix ? keys.watchAll(key, null, listener) : keys.watch(key, null, listener))::status;
        }

        private void changed(KeyChange change) {
            KeyEntry entry = change.entry();
            if (entry == null) {
                known.remove(change.key());
                emit(Result.of(change, "DELETE " + Table.cell(change.key())));
            } else if (!Long.valueOf(entry.modRevision()).equals(known.put(entry.key(), entry.modRevision()))) {
                emit(Result.of(change, "PUT " + Table.cell(entry.key() + " " + value(entry))));
            }
        }
    }

    private static String value(KeyEntry entry) {
        return entry.value() == null ? "(" + entry.size() + " bytes)" : entry.value();
    }
}
