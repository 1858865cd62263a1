package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The commit that a namespace's items reflect.
 *
 * @param location where it was found
 * @param at when it was published
 * @param notes warnings about files that were skipped or are read differently than their author may expect
 */
public record AppliedCommit(GitLocation location, Commit commit, Instant at, List<FileWarning> notes) {
    private static final int VERSION = 1;

    public AppliedCommit {
        notes = FileWarning.kept(notes);
    }

    static Optional<AppliedCommit> find(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.applied(namespace)).map(stored -> read(stored.value()));
    }

    Value toValue() {
        return FileWarning.write(commit.write(location.write(new ValueWriter(VERSION))).instant(at), notes).toValue();
    }

    static AppliedCommit read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        AppliedCommit applied = new AppliedCommit(GitLocation.read(reader), Commit.read(reader), reader.instant("at"),
                FileWarning.read(reader));
        reader.end();
        return applied;
    }
}
