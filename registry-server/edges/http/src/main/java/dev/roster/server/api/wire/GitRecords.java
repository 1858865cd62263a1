package dev.roster.server.api.wire;

import dev.roster.api.config.ConfigFileDocument;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.GitCheck;
import dev.roster.api.config.GitCommit;
import dev.roster.api.config.GitFailure;
import dev.roster.api.config.GitFile;
import dev.roster.api.config.GitItemVersion;
import dev.roster.api.config.GitOutcome;
import dev.roster.api.config.GitOverride;
import dev.roster.api.config.GitProposal;
import dev.roster.api.config.GitRemark;
import dev.roster.api.config.GitRollout;
import dev.roster.api.config.GitSourceRequest;
import dev.roster.api.config.GitStatus;
import dev.roster.server.api.wire.GitRecords;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.git.AppliedCommit;
import dev.roster.server.config.git.CheckoutChecks;
import dev.roster.server.config.git.Commit;
import dev.roster.server.config.git.CommitOutcomes;
import dev.roster.server.config.git.Fetch;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.FileFilter;
import dev.roster.server.config.git.FileWarning;
import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.GitProposals;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.GitSources.SourceStatus;
import dev.roster.server.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps between Git sources and their API records. */
public final class GitRecords {
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

    private GitRecords() {}

    /** Reads settings; {@code allOrNothing} applies if the request leaves that out. */
    public static Settings settings(GitSourceRequest request, boolean allOrNothing) {
        GitLocation location = new GitLocation(Objects.requireNonNullElse(request.url(), ""),
                Objects.requireNonNullElse(request.branch(), "main"),
                Objects.requireNonNullElse(request.folder(), ""), paths("searchPaths", request.searchPaths()),
                new FileFilter(paths("include", request.include()), paths("exclude", request.exclude())));
        return new Settings(location, Objects.requireNonNullElse(request.username(), ""),
                texts("hostKeys", request.hostKeys()),
                Objects.requireNonNullElse(request.pollInterval(), POLL_INTERVAL),
                request.edits() == GitStatus.Edits.COMMIT ? Edits.COMMIT : Edits.REFUSE,
                Objects.requireNonNullElse(request.allOrNothing(), allOrNothing),
                Objects.requireNonNullElse(request.tagsAndCommits(), false));
    }

    private static List<String> paths(String field, @Nullable List<String> given) {
        return texts(field, given).stream().flatMap(paths -> Stream.of(paths.split(",", -1))).map(String::strip)
                .filter(path -> !path.isEmpty()).toList();
    }

    private static List<String> texts(String field, @Nullable List<String> given) {
        if (given != null && given.stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalidArgument(field, null, "a list of strings");
        }
        return given == null ? List.of() : given;
    }

    public static GitStatus status(SourceStatus status) {
        GitSource source = status.source();
        Settings settings = source.settings();
        GitLocation location = settings.location();
        Optional<AppliedCommit> applied = Optional.ofNullable(status.applied());
        Optional<Fetch> fetch = Optional.ofNullable(status.fetch());
        return new GitStatus(location.url(), location.branch(), location.folder(), location.searchPaths(),
                settings.pollInterval(),
                GitStatus.Edits.valueOf(settings.edits().name()), settings.username(), source.hasPassword(),
                location.usesSsh() ? source.publicKey() : null, settings.hostKeys(), source.hasWebhook(),
                source.number(),
                applied.map(one -> commit(one.commit())).orElse(null), applied.map(AppliedCommit::at).orElse(null),
                status.files(),
                remarks(applied.map(AppliedCommit::notes).orElse(List.of())), fetch.map(Fetch::at).orElse(null),
                status.isPending(),
                fetch.map(Fetch::failure).map(GitRecords::failure).orElse(null), location.filter().include(),
                location.filter().exclude(), settings.allOrNothing(), settings.tagsAndCommits(),
                status.overrides().isEmpty()
                        ? null
                        : status.overrides().stream()
                                .map(one -> new GitOverride(one.item().value(), one.flag(), one.by(), one.reason(),
                                        one.at()))
                                .toList(),
                status.unreleased().isEmpty()
                        ? null
                        : status.unreleased().stream()
                                .map(one -> new GitRollout(one.item().value(), one.version(), one.running())).toList());
    }

    public static GitFailure failure(Failure failure) {
        Commit commit = failure.commit();
        return new GitFailure(GitFailure.Cause.valueOf(failure.cause().name()), commit == null ? null : commit(commit),
                failure.reason(), remarks(failure.faults()));
    }

    public static GitCheck check(CheckoutChecks.Verdict verdict) {
        Map<ItemName, String> paths = new HashMap<>();
        verdict.items().forEach((path, item) -> paths.put(item, path));
        List<ConfigFileDocument> documents = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        for (ItemChange change : verdict.changes()) {
            ItemName item = change.item().name();
            if (change instanceof ItemChange.Publish publish) {
                documents.add(new ConfigFileDocument(Objects.requireNonNull(paths.get(item)), item.value(),
                        ConfigRecords.format(publish.publication().format()), publish.publication().content(),
                        Map.of()));
            } else {
                deleted.add(item.value());
            }
        }
        Failure failure = verdict.failure();
        return new GitCheck(
                paths.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, one -> one.getKey().value())),
                documents, deleted, remarks(verdict.notes()),
                failure == null
                        ? null
                        : failure(new Failure(failure.cause(), null, failure.reason(), failure.faults())));
    }

    public static GitOutcome outcome(CommitOutcomes.CommitOutcome outcome) {
        return new GitOutcome(outcome.inBranch(), outcome.failure() == null ? null : failure(outcome.failure()),
                outcome.undone(),
                outcome.versions().entrySet().stream().map(one -> new GitItemVersion(one.getKey().value(),
                        one.getValue().version(), ConfigVersion.Action.valueOf(one.getValue().action().name())))
                        .toList());
    }

    public static GitProposal proposal(GitProposals.Proposal proposal) {
        return new GitProposal(proposal.location().url(), proposal.location().branch(),
                proposal.commit() == null ? null : commit(proposal.commit()),
                proposal.files().stream().map(one -> new GitFile(one.path(), one.replaces(), one.content())).toList(),
                proposal.neededSecrets());
    }

    private static GitCommit commit(Commit commit) {
        return new GitCommit(commit.id(), commit.author(), commit.subject());
    }

    private static List<GitRemark> remarks(List<FileWarning> remarks) {
        return remarks.stream().map(one -> one.line() == 0
                ? new GitRemark(one.file(), null, null, one.text())
                : new GitRemark(one.file(), one.line(), one.column(), one.text())).toList();
    }
}
