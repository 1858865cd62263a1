package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.PROD;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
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
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
        ChangeSet read = propose(null, "a: 1");

        center.restore(backup);

        assertOnlyApprovableAsItIs(read, propose(null, "a: 666"));
    }

    @Test
    void aRestoredProposalThatIsRewrittenAgainHasAnotherNumber() {
        ChangeSet first = propose(null, "a: 0");
        byte[] backup = center.backup();
        ChangeSet read = propose(first, "a: 1");

        center.restore(backup);

        assertOnlyApprovableAsItIs(read, propose(first, "a: 666"));
    }

    @Test
    void aRestoredSetThatIsPartlyPublishedHasAnotherNumber() {
        ItemName orders = new ItemName("orders");
        ItemName billing = new ItemName("billing");
        ChangeSet both = center.sets.create(AUTHOR, STAGE, ABOUT,
                List.of(change(new ItemKey(STAGE, orders), "a: 1"), change(new ItemKey(STAGE, billing), "a: 666")));
        byte[] backup = center.backup();
        ChangeSet ordersLeft = center.publisher.publish(AUTHOR, both.key(), both.number(), Set.of(billing));

        center.restore(backup);
        center.publisher.publish(AUTHOR, both.key(), both.number(), Set.of(orders));

        assertThatThrownBy(() -> center.publisher.publish(AUTHOR, both.key(), ordersLeft.number(), Set.of()))
                .isInstanceOf(ChangeSetMismatchException.class);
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

    private ChangeSet propose(@Nullable ChangeSet before, String content) {
        ProposedChangeSet proposal = new ProposedChangeSet(center.sets, center.store.view(), PROD, before, ABOUT,
                AUTHOR.name(), center.local.clock.instant());
        assertThat(proposal.add(change(content))).isTrue();
        assertThat(Outcome.await(center.store.commit(proposal.transaction(null, true).orElseThrow())).succeeded())
                .isTrue();
        return center.sets.get(ADMIN, proposal.key());
    }

    private static ItemChange change(String content) {
        return change(new ItemKey(PROD, new ItemName("orders")), content);
    }

    private static ItemChange change(ItemKey item, String content) {
        return new ItemChange.Publish(item, new Publication(DocumentFormat.YAML, content, null),
                new Expectation.Absent());
    }
}
