package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.PROD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetMismatchException;
import dev.roster.server.config.changeset.ProposedChangeSet;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reviewer has read before a restore does not approve other drafts after it. */
class ReviewAfterRestoreTest {
    private static final Caller AUTHOR = EDITORS.getFirst();
    private static final ChangeSet.About ABOUT = new ChangeSet.About("Tuning", null);

    @AutoClose
    private final ConfigCenter center;

    ReviewAfterRestoreTest(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
    }

    @Test
    void aReusedIdHasAnotherNumberAfterEachRestore() {
        byte[] backup = center.backup();
        ChangeSet read = create("a: 1");
        for (int restores = 0; restores < 2; restores++) {
            center.restore(backup);
            ChangeSet other = create("a: 666");

            assertOnlyApprovableAsItIs(read, other);
            read = other;
        }
    }

    @Test
    void aRestoredSetThatIsEditedAgainHasAnotherNumber() {
        ChangeSet open = center.sets.create(AUTHOR, PROD, ABOUT);
        byte[] backup = center.backup();
        ChangeSet read = edit(open, "a: 1");

        center.restore(backup);
        ChangeSet listed = center.sets.list(AUTHOR, PROD, 1, null).sets().getFirst();

        assertThat(listed).isEqualTo(open);
        assertOnlyApprovableAsItIs(read, edit(listed, "a: 666"));
    }

    @Test
    void aProposalWithAReusedIdHasAnotherNumber() {
        byte[] backup = center.backup();
        ChangeSet read = propose("a: 1");

        center.restore(backup);

        assertOnlyApprovableAsItIs(read, propose("a: 666"));
    }

    private void assertOnlyApprovableAsItIs(ChangeSet read, ChangeSet now) {
        assertThat(now.key()).isEqualTo(read.key());
        assertThatThrownBy(() -> center.reviews.approve(ADMIN, read.key(), read.number(), null))
                .isInstanceOf(ChangeSetMismatchException.class);
        assertThat(now.number()).isGreaterThan(read.number());
        assertThat(center.reviews.approve(ADMIN, now.key(), now.number(), null).status())
                .isEqualTo(ChangeSet.Status.APPROVED);
    }

    private ChangeSet create(String content) {
        return center.sets.create(AUTHOR, PROD, ABOUT, List.of(change(content)), true);
    }

    private ChangeSet edit(ChangeSet set, String content) {
        return center.reviews.request(AUTHOR, set.key(),
                center.sets.saveDraft(AUTHOR, set.key(), set.number(), change(content)).number());
    }

    private ChangeSet propose(String content) {
        ProposedChangeSet proposal = new ProposedChangeSet(center.sets, center.store.view(), PROD, null, ABOUT,
                AUTHOR.name(), center.local.clock.instant());
        assertThat(proposal.add(change(content))).isTrue();
        assertThat(Outcome.await(center.store.commit(proposal.transaction(null, true).orElseThrow())).succeeded())
                .isTrue();
        return center.sets.get(ADMIN, proposal.key());
    }

    private static ItemChange change(String content) {
        return new ItemChange.Publish(new ItemKey(PROD, new ItemName("orders")),
                new Publication(DocumentFormat.YAML, content, null), new Expectation.Absent());
    }
}
