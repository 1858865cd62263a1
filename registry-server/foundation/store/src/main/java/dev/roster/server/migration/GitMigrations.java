package dev.roster.server.migration;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts Git sources and applied commits from format 1 to 2. Format 1 has only simple search paths; the real ones, the
 * file filter and some flags were in a second key. That key names the record which it belongs to, and is ignored beside any
 * other: 0.1.0 replaced records without it.
 */
final class GitMigrations {
    static final Migration SOURCES = new Migration("config/git/source/", "config/git/options/", 2,
            GitMigrations::source);
    static final Migration APPLIED_COMMITS = new Migration("config/git/applied/", "config/git/outcome/", 2,
            GitMigrations::appliedCommit);

    private GitMigrations() {}

    private static Value source(KeyValue stored, @Nullable KeyValue second) {
        ValueReader old = new ValueReader(stored.value(), 1);
        Location location = Location.read(old);
        ValueWriter source = new ValueWriter(2).text(old.text("username")).texts(old.texts("hostKeys"))
                .duration(old.duration("pollInterval")).text(old.text("edits")).text(old.text("publicKey"))
                .flag(old.flag("hasPassword")).flag(old.flag("hasWebhook")).text(old.text("sealed"));
        long number = old.number("number");
        old.end();

        Optional<ValueReader> options = read(second)
                .filter(part -> part.number("number") == number && part.text("url").equals(location.url()));
        return location.write(source.number(number), options)
                .flag(options.map(part -> part.flag("allOrNothing")).orElse(true))
                .flag(options.map(part -> part.flag("tagsAndCommits")).orElse(false)).toValue();
    }

    /** The key gets a new revision, so the record keeps the old one: it tells whether a restore has brought the commit. */
    private static Value appliedCommit(KeyValue stored, @Nullable KeyValue second) {
        ValueReader old = new ValueReader(stored.value(), 1);
        Location location = Location.read(old);
        String commit = old.text("id");
        ValueWriter applied = new ValueWriter(2).number(stored.modified().value()).text(commit).text(old.text("author"))
                .text(old.text("subject"));
        Instant at = old.instant("at");
        int notes = old.count("notes");
        applied.instant(at).count(notes);
        for (int note = 0; note < notes; note++) {
            applied.text(old.text("file")).number(old.number("line")).number(old.number("column"))
                    .text(old.text("text"));
        }
        old.end();

        Optional<ValueReader> outcome = read(second)
                .filter(part -> part.text("commit").equals(commit) && part.instant("at").equals(at));
        return location.write(applied, outcome).flag(outcome.map(part -> part.flag("complete")).orElse(false))
                .texts(outcome.map(part -> part.texts("unavailable")).orElse(List.of())).toValue();
    }

    private static Optional<ValueReader> read(@Nullable KeyValue second) {
        return Optional.ofNullable(second).map(stored -> new ValueReader(stored.value(), 1));
    }

    private record Location(String url, String branch, String folder, List<String> simplePaths) {
        static Location read(ValueReader old) {
            return new Location(old.text("url"), old.text("branch"), old.text("folder"), old.texts("searchPaths"));
        }

        ValueWriter write(ValueWriter writer, Optional<ValueReader> second) {
            return writer.text(url).text(branch).text(folder)
                    .texts(second.map(part -> part.texts("searchPaths")).orElse(simplePaths))
                    .texts(second.map(part -> part.texts("include")).orElse(List.of()))
                    .texts(second.map(part -> part.texts("exclude")).orElse(List.of()));
        }
    }
}
