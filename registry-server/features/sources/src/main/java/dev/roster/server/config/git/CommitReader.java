package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.DocumentChange;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Mistakes;
import dev.roster.server.config.PendingChange;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.FileContents.Content;
import dev.roster.server.config.git.FileContents.Unusable;
import dev.roster.server.config.git.FileContents.Usable;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.config.git.Repositories.Snapshot;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.transfer.JoinedFiles;
import dev.roster.server.config.transfer.UnrelatedFiles;
import dev.roster.server.security.Application;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a commit's changes to a namespace, reading only files that differ from the applied commit. Single use. */
final class CommitReader {
    /** Limit (Git): Files of a namespace; one commit may change 32 MiB. */
    static final int MAX_FILES = ChangePlan.Size.PARTS.maxChanges();
    /** Bounds the stored list of unavailable files, which every Config request reads. */
    private static final int MAX_BROKEN = 500;

    private final ReadView view;
    private final NamespaceName namespace;
    private final Settings settings;
    private final Snapshot branch;
    private final FileContents contents;
    private final Layout layout;
    private final ConfigView items;
    private final DocumentChecks checks;
    private final ReferenceRules references;
    private final @Nullable AppliedCommit applied;
    private final Map<String, TrackedFile> before;
    private final Map<String, TrackedFile> after = new TreeMap<>();
    private final Map<String, Slot> slots = new HashMap<>();
    private final Map<String, Entry> entries = new HashMap<>();
    private final Set<String> joined = new HashSet<>();
    private final Map<String, Content> changed = new TreeMap<>();
    private final Set<String> unavailable = new TreeSet<>();
    private final List<ItemChange> changes = new ArrayList<>();
    private final List<FileWarning> faults = new ArrayList<>();
    private final List<FileWarning> notes = new ArrayList<>();
    private final List<FileWarning> losses = new ArrayList<>();
    private final Map<ItemName, PendingChange> pending = new HashMap<>();

    /** The faults that end without another commit. */
    private final Set<String> waiting = new TreeSet<>();
    private GitOverrides overrides;
    private @Nullable FileOwners owners;

    CommitReader(ReadView view, NamespaceName namespace, Settings settings, Snapshot branch, SecretVault vault) {
        this.view = view;
        this.namespace = namespace;
        this.settings = settings;
        this.branch = branch;
        this.contents = new FileContents(view, namespace, branch, vault);
        this.layout = new Layout(settings.location());
        this.items = new ConfigView(view);
        // A user with push access must not be able to probe encrypted secrets through schema validation.
        this.checks = ConfigChecks.of(view);
        this.references = vault.previewing().references(view);
        this.applied = AppliedCommit.find(view, namespace).orElse(null);
        this.before = TrackedFile.all(view, namespace);
        this.overrides = GitOverrides.read(view, namespace);
        PendingChange.all(view, namespace).forEach(one -> pending.put(one.item().name(), one));
    }

    /**
     * Reads the head of the branch.
     *
     * @throws FailedException if nothing of the commit can be published
     */
    Difference read(Portion portion, HeldDeletions held) {
        List<Entry> files = contents.list();
        slots.putAll(layout.of(files.stream().map(Entry::path).toList()));
        files.forEach(file -> entries.put(file.path(), file));
        files.forEach(file -> joined.addAll(Layout.joinedTo(file.path(), slots)));
        files.forEach(this::take);
        changed.forEach(this::judge);
        changed.keySet().stream().filter(path -> after.containsKey(path) && portion.held().contains(slot(path).item()))
                .forEach(path -> reject(path, FileWarning.of(path, "is held back for lack of space")));
        if (!faults.isEmpty()) {
            holdBack();
        }
        if (after.isEmpty()) {
            String folder = settings.location().folder();
            throw refused(faults.isEmpty()
                    ? "There is no text file in " + (folder.isEmpty() ? "the branch" : "the folder " + folder)
                            + (settings.location().filter().equals(FileFilter.ALL)
                                    ? ""
                                    : " that include and exclude select")
                    : countFaults());
        }
        Set<ItemName> names = after.values().stream().map(TrackedFile::item)
                .collect(Collectors.toCollection(HashSet::new));
        if (names.size() < after.size()) {
            throw refused(countFaults() + ", and another file takes the item of one that is held back");
        }
        changed.forEach((path, content) -> {
            if (content instanceof Usable usable && after.containsKey(path)) {
                publish(path, usable, false);
            }
        });
        List<FileWarning> inUse = deleteAllBut(names, held);
        repeatPending(files, names);
        return new Difference(changes, tracking(), allNotes(), losses, List.copyOf(unavailable), failure(inUse));
    }

    /** Returns the deletions that wait, and adds their items to those that stay. */
    private List<FileWarning> deleteAllBut(Set<ItemName> staying, HeldDeletions held) {
        Map<ItemName, Map.Entry<String, TrackedFile>> tracked = new HashMap<>();
        before.entrySet().forEach(file -> tracked.put(file.getValue().item(), file));
        List<FileWarning> inUse = new ArrayList<>();
        for (ItemKey item : items.itemKeys(namespace, null,
                one -> !staying.contains(one.name()) && pending(one.name()).filter(PendingChange::deletes).isEmpty(),
                MAX_FILES + 1)) {
            Map.Entry<String, TrackedFile> file = tracked.get(item.name());
            losses.add(FileWarning.of(item.name().value(), "is deleted, since no file stands for it"));
            held.of(item, file == null ? "" : file.getValue().blob()).ifPresentOrElse(hold -> {
                staying.add(item.name());
                inUse.add(
                        FileWarning.of(item.name().value(), "has no file, but is not deleted, because " + hold.why()));
                if (file != null) {
                    after.putIfAbsent(file.getKey(), new TrackedFile(item.name(), hold.mark()));
                }
            }, () -> delete(item));
        }
        return inUse;
    }

    private @Nullable Failure failure(List<FileWarning> inUse) {
        if (!faults.isEmpty()) {
            return new Failure(Cause.REFUSED, branch.head(),
                    countFaults() + ". The files of other applications are published",
                    Stream.concat(faults.stream(), inUse.stream()).toList());
        }
        return inUse.isEmpty()
                ? null
                : new Failure(Cause.UNCONFIRMED, branch.head(), "The commit is published, except that it deletes "
                        + inUse.size() + (inUse.size() == 1 ? " item" : " items")
                        + " in use. Put the files back, or confirm it", inUse);
    }

    private Optional<PendingChange> pending(ItemName item) {
        return Optional.ofNullable(pending.get(item));
    }

    /** A commit that corrects one file of a change under the default plan needs the other files of that change too. */
    private void repeatPending(List<Entry> files, Set<ItemName> names) {
        Set<ItemName> touched = changes.stream().map(change -> change.item().name()).collect(Collectors.toSet());
        Set<String> groups = touched.stream().flatMap(item -> pending(item).stream()).map(PendingChange::group)
                .collect(Collectors.toSet());
        Predicate<PendingChange> repeated = one -> groups.contains(one.group()) && !touched.contains(one.item().name());
        pending.values().stream().filter(repeated).map(PendingChange::item).filter(item -> !names.contains(item.name()))
                .forEach(this::delete);
        for (Entry file : files) {
            Slot slot = slot(file.path());
            if (pending(slot.item()).filter(repeated).isPresent()
                    && tracked(file).equals(after.get(file.path()))
                    && read(file) instanceof Usable usable) {
                publish(file.path(), usable, true);
            }
        }
    }

    private FailedException refused(String reason) {
        return FailedException.refused(branch.head(), reason, faults);
    }

    private String countFaults() {
        int count = faults.size() - waiting.size();
        String broken = count == 1 ? "1 file is broken" : count + " files are broken";
        if (waiting.isEmpty()) {
            return broken;
        }
        return (count == 0 ? "" : broken + ", and ")
                + (waiting.size() == 1 ? "1 file waits" : waiting.size() + " files wait") + " for a secret store";
    }

    private void take(Entry file) {
        String path = file.path();
        Slot slot = slot(path);
        if (slot.isDocument() && !joined.contains(path) && !slot.item().value().equals(slot.wanted())) {
            notes.add(FileWarning.of(path, "is the item " + slot.item() + ", since the name " + slot.wanted()
                    + " is taken or not allowed. Config server's clients read it; Roster's own do so only if they import that item"));
        }
        Layout.reservedName(path).filter(name -> !name.equals(slot.item().value()))
                .ifPresent(name -> notes.add(FileWarning.of(path,
                        "is the item " + slot.item() + ", which no application reads. As the only file of " + name
                                + ", it must be in the top folder or a search path")));
        TrackedFile tracked = tracked(file);
        after.put(path, tracked);
        if (!file.isPlain() || !tracked.equals(before.get(path))
                || (applied != null && !applied.complete() && lastGood(path).isEmpty())) {
            changed.put(path, read(file));
        }
    }

    private Stream<Entry> joinedTo(Entry file) {
        return Layout.joinedTo(file.path(), slots).stream().map(entries::get);
    }

    private TrackedFile tracked(Entry file) {
        return new TrackedFile(slot(file.path()).item(),
                Stream.concat(Stream.of(file), joinedTo(file)).map(Entry::blob).collect(Collectors.joining("+")));
    }

    private Content read(Entry file) {
        return contents.read(file, joinedTo(file).toList(), this::slot, this::mayBeText);
    }

    /** Files that are no documents may be templates. One that was valid in its format must stay so. */
    private boolean mayBeText(String path, String text) {
        boolean lenient = !settings.allOrNothing();
        if (lenient && UnrelatedFiles.isOfAnotherTool(path, text)) {
            return true;
        }
        Slot slot = slot(path);
        return current(slot.item()).filter(release -> release.entry().format() == slot.format()).isEmpty()
                && (!slot.isDocument() || (lenient && UnrelatedFiles.isList(text)));
    }

    /** Decides whether a changed file is published, left out or broken. */
    private void judge(String path, Content content) {
        Slot slot = slot(path);
        switch (content) {
            case Usable usable -> {
                FileWarning error = usable.error();
                if (error != null && isReadBySpring(path, usable.publication().content())) {
                    reject(path, error);
                } else if (isFreeOfMistakes(path, usable.publication())) {
                    checkRules(path, usable.publication());
                }
            }
            case Unusable(FileWarning error) -> {
                boolean unrelated = !settings.allOrNothing()
                        && (UnrelatedFiles.isDocumentation(path) || UnrelatedFiles.isOfAnotherTool(path, ""));
                if (!unrelated && (slot.isDocument() || lastGood(path).isPresent() || isReadBySpring(path, ""))) {
                    reject(path, error);
                } else {
                    after.remove(path);
                    notes.add(error.after("is left out: "));
                }
            }
        }
    }

    private boolean isReadBySpring(String path, String text) {
        return slot(path).hasProperties() && !UnrelatedFiles.isOfAnotherTool(path, text)
                && (owners().isImported(path) || (slot(path).isDocument() && (owners().isShared(path)
                        || owners().readWith(path).stream().anyMatch(other -> !other.equals(path) && !isList(other)))));
    }

    /** Playbooks such as {@code deploy.yml} and {@code deploy-db.yml} are named like the files of an application. */
    private boolean isList(String path) {
        return texts(path).anyMatch(UnrelatedFiles::isList);
    }

    /** A file with a mistake is treated like one with a syntax error. */
    private boolean isFreeOfMistakes(String path, Publication publication) {
        try {
            Mistakes.requireNoNew(view, new ItemKey(namespace, slot(path).item()), publication);
            return true;
        } catch (InvalidDocumentException e) {
            judge(path, new Unusable(FileWarning.of(path, e.flaw())));
            return false;
        }
    }

    private void checkRules(String path, Publication publication) {
        ItemName item = slot(path).item();
        try {
            if (current(item).filter(release -> isSame(release, publication)).isEmpty()) {
                publication.unmarked().requireAllowed(new ItemKey(namespace, item), checks);
                references.require(new ItemKey(namespace, item).secretPlace(), publication.format(),
                        publication.content());
            }
        } catch (InvalidDocumentException e) {
            reject(path, FileWarning.of(path, e.flaw()));
        } catch (MisplacedSecretException e) {
            if (e.isTemporary()) {
                waiting.add(path);
            } else if (UnrelatedFiles.isDocumentation(path)) {
                judge(path, new Unusable(FileWarning.of(path, e.flaw())));
                return;
            }
            reject(path, FileWarning.of(path, e.flaw()));
        } catch (SecretException e) {
            reject(path, FileWarning.of(path, "has a reference whose value cannot be encrypted: " + e.getMessage()));
        } catch (InvalidArgumentException e) {
            reject(path, FileWarning.of(path, "expected " + e.expected()));
        }
    }

    private void reject(String path, FileWarning fault) {
        after.remove(path);
        faults.add(fault);
        unavailable.add(path);
    }

    /** Keeps the published files of every application that reads a broken file and has a good version to keep. */
    private void holdBack() {
        if (settings.allOrNothing() || faults.size() > MAX_BROKEN) {
            throw refused(countFaults());
        }
        Set<String> broken = new TreeSet<>(unavailable);
        Map<String, String> held = new TreeMap<>();
        for (String path : broken) {
            Set<String> group = owners().readWith(path);
            boolean shared = group.stream().anyMatch(owners()::isShared);
            boolean hasGoodVersion = applied != null && !applied.unavailable().contains(path)
                    && (before.containsKey(path)
                            ? lastGood(path).isPresent()
                            : shared || group.stream().anyMatch(before::containsKey));
            if (shared && (hasGoodVersion || Layout.SHARED.equals(slot(path).wanted()))) {
                throw refused(countFaults() + ". " + path + " is shared, so all applications are held back");
            }
            if (hasGoodVersion) {
                unavailable.remove(path);
                group.forEach(file -> held.putIfAbsent(file, path));
            } else if (applied == null && current(slot(path).item()).isPresent()) {
                // The item from before the namespace had a repository is the last good version.
                unavailable.remove(path);
                changed.remove(path);
                after.put(path, new TrackedFile(slot(path).item(), ""));
            }
        }
        held.forEach((path, cause) -> {
            if (!broken.contains(path) && !Objects.equals(after.get(path), before.get(path))) {
                notes.add(FileWarning.of(path,
                        "is held back until " + cause + (waiting.contains(cause) ? " is published" : " is fixed")));
            }
            changed.remove(path);
            after.compute(path, (_, _) -> before.get(path));
        });
        if (applied != null) {
            applied.unavailable().stream().filter(held::containsKey).forEach(unavailable::add);
        }
        if (unavailable.size() > MAX_BROKEN) {
            throw refused(countFaults());
        }
    }

    private FileOwners owners() {
        if (owners == null) {
            Map<String, Slot> all = new HashMap<>(layout.of(before.keySet()));
            all.putAll(slots);
            owners = new FileOwners(layout, all, name -> Application.exists(view, namespace, name), this::texts);
        }
        return owners;
    }

    private Stream<String> texts(String path) {
        return Stream.concat(lastGood(path).map(good -> JoinedFiles.ownFile(path, good).content()).stream(),
                changed.get(path) instanceof Usable usable ? Stream.of(usable.sealed()) : Stream.empty());
    }

    private Slot slot(String path) {
        return Objects.requireNonNull(slots.get(path), path);
    }

    private Optional<Release> current(ItemName item) {
        return items.findRelease(new ItemKey(namespace, item));
    }

    /** Release 0.1.0 published LFS pointers, which are no version to keep. */
    private Optional<Release> lastGood(String path) {
        return Optional.ofNullable(before.get(path)).flatMap(file -> current(file.item()))
                .filter(release -> !LfsPointer.matches(release.content()));
    }

    private void publish(String path, Usable file, boolean repeated) {
        notes.addAll(file.warnings());
        FileWarning error = file.error();
        if (error != null && slot(path).isDocument()) {
            notes.add(error.after("is no Spring configuration, and is kept as plain text: "));
        }
        ItemName item = slot(path).item();
        Release current = current(item).orElse(null);
        Publication publication = withOverrides(item, file.publication());
        PendingChange staged = pending.get(item);
        Optional<Release> known = staged == null
                ? Optional.ofNullable(current)
                : items.findVersion(staged.item(), staged.version()).filter(_ -> !staged.deletes());
        if (!repeated && known.filter(last -> isSame(last, publication)).isPresent()) {
            return;
        }
        DocumentChange change = new DocumentChange(view, new ItemKey(namespace, item), publication);
        FileWarning.ofPasswords(path, change).ifPresent(notes::add);
        changes.add(new ItemChange.Publish(new ItemKey(namespace, item), publication,
                current == null ? new Expectation.Absent() : new Expectation.Version(current.entry().version())));
        if (current != null) {
            losses.add(FileWarning.of(item.value(), "is replaced by " + path));
        }
    }

    /** Keeps overridden flags disabled, also those that return after a commit has dropped them, and ends the overrides that the file agrees with. */
    private Publication withOverrides(ItemName item, Publication file) {
        overrides = overrides.and(item, items.flagStops(new ItemKey(namespace, item)).ofRemoved());
        if (overrides.of(item).isEmpty()) {
            return file;
        }
        KilledFlags flags = KilledFlags.of(item.value());
        Map<String, Boolean> states = flags.states(file.content());
        overrides = overrides.without(item, flag -> !states.getOrDefault(flag, false));
        return file.with(flags.disable(file.content(), overrides.of(item)));
    }

    /** Warnings about a line stay while their file does, since it is not read again. */
    private List<FileWarning> allNotes() {
        Stream<FileWarning> kept = applied == null
                ? Stream.empty()
                : applied.notes().stream().filter(
                        note -> note.line() > 0 && after.containsKey(note.file()) && !changed.containsKey(note.file()));
        return Stream.concat(notes.stream(), kept).distinct().sorted(Comparator.comparing(FileWarning::file)).toList();
    }

    /** A file with a plaintext secret never equals the stored one, so that the secret cannot be guessed. */
    private static boolean isSame(Release current, Publication publication) {
        return current.entry().format() == publication.format()
                && current.content().equals(publication.unmarked().content());
    }

    private void delete(ItemKey item) {
        overrides = overrides.without(item.name(), _ -> true);
        changes.add(new ItemChange.Delete(item, items.findLast(item).orElseThrow().version(), branch.head().comment()));
    }

    private List<Operation> tracking() {
        List<Operation> operations = new ArrayList<>();
        if (!overrides.equals(GitOverrides.read(view, namespace))) {
            operations.add(overrides.store());
        }
        before.keySet().stream().filter(path -> !after.containsKey(path))
                .forEach(path -> operations.add(new DeleteKeys(GitKeys.file(namespace, path))));
        Set<ItemName> remaining = after.values().stream().map(TrackedFile::item).collect(Collectors.toSet());
        before.forEach((path, file) -> {
            if (!remaining.contains(file.item())) {
                operations.add(TrackedFile.rememberPath(namespace, file.item(), path));
            }
        });
        after.forEach((path, file) -> {
            if (!file.equals(before.get(path))) {
                operations.add(new PutKey(GitKeys.file(namespace, path), file.toValue()));
            }
        });
        return operations;
    }
}
