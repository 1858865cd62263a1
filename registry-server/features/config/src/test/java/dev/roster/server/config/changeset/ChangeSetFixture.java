package dev.roster.server.config.changeset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Change sets on a store of their own for each test, with three editors and two items. */
@Execution(ExecutionMode.CONCURRENT)
abstract class ChangeSetFixture {
    static final NamespaceName NAMESPACE = NamespaceName.DEFAULT;
    static final Caller ANN = editor("ann");
    static final Caller BOB = editor("bob");
    static final Caller EVE = editor("eve");
    static final Caller READER = Callers.of(Role.READER);
    static final ItemName A = new ItemName("a");
    static final ItemName B = new ItemName("b");

    final LocalStore local = new LocalStore();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
    final NamespaceRules rules = new NamespaceRules(local.store);
    final ChangeSets sets = new ChangeSets(local.store, local.clock);
    final ChangeSetReviews reviews = new ChangeSetReviews(local.store, local.clock);
    final ChangeSetPublisher publisher = new ChangeSetPublisher(local.store, releases, local.clock);

    @AfterEach
    void close() {
        local.close();
    }

    void askForReview(int approvals) {
        rules.set(Callers.of(Role.ADMIN), NAMESPACE, 0, new ReviewRules(true, approvals, false, 0));
    }

    ChangeSet asked(ChangeSet set) {
        return reviews.request(ANN, set.key(), set.number());
    }

    ChangeSet set(ItemChange... changes) {
        ChangeSet set = sets.create(ANN, NAMESPACE, new About("set", null));
        for (ItemChange change : changes) {
            set = sets.saveDraft(ANN, set.key(), set.number(), change);
        }
        return set;
    }

    void put(ItemName name, String content, long base) {
        releases.apply(ANN, List.of(publish(name, content, base)));
    }

    Instant later(long seconds) {
        return local.clock.instant().plusSeconds(seconds);
    }

    void assertUnchanged(Runnable refused) {
        long before = local.revision();
        refused.run();
        assertThat(local.revision()).isEqualTo(before);
    }

    static ItemChange publish(ItemName name, String content, long base) {
        return new ItemChange.Publish(item(name), new Publication(DocumentFormat.YAML, content, null),
                base == 0 ? new Expectation.Absent() : new Expectation.Version(base));
    }

    static ItemKey item(ItemName name) {
        return new ItemKey(NAMESPACE, name);
    }

    static Caller editor(String name) {
        return new Caller(name, Role.EDITOR, Caller.Means.TOKEN, "127.0.0.1", null);
    }
}
