package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.transfer.SearchPaths;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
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
    private static final int VERSION = 1;

    public AppliedCommit {
        notes = FileWarning.kept(notes);
        unavailable = List.copyOf(unavailable);
    }

    /** A commit without a stored outcome, as an older release publishes it. */
    AppliedCommit(GitLocation location, Commit commit, Instant at, List<FileWarning> notes) {
        this(location, commit, at, notes, false, List.of());
    }

    static Optional<AppliedCommit> find(ReadView view, NamespaceName namespace) {
        return view.find(GitKeys.applied(namespace)).map(stored -> read(stored.value()))
                .map(applied -> view.find(GitKeys.outcome(namespace))
                        .map(outcome -> applied.withOutcome(outcome.value())).orElse(applied));
    }

    List<Operation> store(NamespaceName namespace) {
        return List.of(new PutKey(GitKeys.applied(namespace), toValue()),
                new PutKey(GitKeys.outcome(namespace), outcomeValue()));
    }

    Value toValue() {
        return FileWarning.write(commit.write(forOlderReleases().write(new ValueWriter(VERSION))).instant(at), notes)
                .toValue();
    }

    /**
     * An older release would map files to other items if it cannot read the whole location. A further search path, of a
     * hidden folder, shows it a changed location, so that it asks an admin before it replaces or deletes an item.
     */
    private GitLocation forOlderReleases() {
        GitLocation basic = location.basic();
        if (basic.equals(location)) {
            return location;
        }
        List<String> paths = new ArrayList<>(basic.searchPaths());
        paths.addFirst(".newer");
        while (String.join(",", paths).length() > SearchPaths.MAX_CHARACTERS) {
            paths.remove(1);
        }
        return new GitLocation(basic.url(), basic.branch(), basic.folder(), paths);
    }

    Value outcomeValue() {
        return location.writeRest(new ValueWriter(VERSION).text(commit.id()).instant(at)).flag(complete)
                .texts(unavailable).toValue();
    }

    /** Ignores the outcome if an older release has published a commit since it was stored. */
    AppliedCommit withOutcome(Value outcome) {
        ValueReader reader = new ValueReader(outcome, VERSION);
        if (!reader.text("commit").equals(commit.id()) || !reader.instant("at").equals(at)) {
            return this;
        }
        AppliedCommit all = new AppliedCommit(location.withRest(reader), commit, at, notes, reader.flag("complete"),
                reader.texts("unavailable"));
        reader.end();
        return all;
    }

    static AppliedCommit read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        AppliedCommit applied = new AppliedCommit(GitLocation.read(reader), Commit.read(reader), reader.instant("at"),
                FileWarning.read(reader));
        reader.end();
        return applied;
    }
}
