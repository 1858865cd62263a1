package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.migration.Migrations;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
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
 * @param complete whether reading the commit again would publish nothing more
 * @param unavailable paths of broken files that have no good version
 */
public record AppliedCommit(GitLocation location, Commit commit, Instant at, List<FileWarning> notes, boolean complete,
        List<String> unavailable) {

    public AppliedCommit {
        notes = FileWarning.kept(notes);
        unavailable = List.copyOf(unavailable);
    }

    static Optional<AppliedCommit> find(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.applied(namespace)).map(stored -> read(Migrations.current(view, stored)));
    }

    List<Operation> store(NamespaceName namespace) {
        return List.of(new PutKey(GitKeys.applied(namespace), toValue()));
    }

    Value toValue() {
        ValueWriter writer = commit.write(new ValueWriter(GitMark.APPLIED_FORMAT).number(0)).instant(at);
        return location.write(FileWarning.write(writer, notes)).flag(complete).texts(unavailable).toValue();
    }

    static AppliedCommit read(Value value) {
        ValueReader reader = new ValueReader(value, GitMark.APPLIED_FORMAT);
        var _ = reader.number("revision");
        Commit commit = Commit.read(reader);
        Instant at = reader.instant("at");
        List<FileWarning> notes = FileWarning.read(reader);
        AppliedCommit applied = new AppliedCommit(GitLocation.read(reader), commit, at, notes, reader.flag("complete"),
                reader.texts("unavailable"));
        reader.end();
        return applied;
    }
}
