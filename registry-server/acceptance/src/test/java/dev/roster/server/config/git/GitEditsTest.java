package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.config.undo.UndoOptions;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GitEditsTest extends GitFixture {
    private static final Map<String, String> FILES = Map.of("orders/application.yml", "a: 1", "stock.yml", "a: 1");
    private static final ReviewRules REVIEW = new ReviewRules(true, 1, false, 0);

    private void commit(ItemChange change) {
        member.releases.commit(_ -> new ChangePlan(new Caller("editor", Role.EDITOR, Caller.Means.NONE, "", null),
                List.of(change), List.of(), _ -> List.of()));
    }

    @Test
    void refusesEveryKindOfChangeUnlessTheyAreToBePushed() {
        follow(Edits.REFUSE, FILES);
        push(Map.of("stock.yml", GitHost.DELETED));
        Publication text = new Publication(DocumentFormat.YAML, "a: 2", null);

        for (ItemChange change : List.of(new ItemChange.Publish(item("new"), text, new Expectation.Absent()),
                new ItemChange.Stage(item("orders"), 1L, text),
                new ItemChange.RollBack(item("orders"), 1L, 1, null), new ItemChange.Delete(item("orders"), 1L, null),
                new ItemChange.Undelete(item("stock"), 2L, null))) {
            assertThatThrownBy(() -> commit(change)).isInstanceOf(FollowsGitException.class)
                    .hasMessageContaining(host.httpUrl());
        }
        assertThatThrownBy(() -> new NamespaceRules(local.store).set(ADMIN, HERE, 0, REVIEW))
                .isInstanceOf(FollowsGitException.class);
    }

    @Test
    void givesWhatAClientOfNacosCreatesAFileOfItsName() {
        follow(Edits.COMMIT, FILES);
        NacosPublisher nacos = new NacosPublisher(member.releases,
                new NacosItems(local.store, new ConfigSecrets(vault)),
                new NacosBetas(member.releases, new GrayReleases(local.store, member.releases,
                        new ChangeSetPublisher(local.store, member.releases, local.clock),
                        new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry()), local.clock)));

        Map.of("flags.json", "{}", "shop.yaml", "a: 1").forEach((id, content) -> nacos.publish(ADMIN, HERE,
                new NacosPublisher.Edit(new NacosName(NacosName.DEFAULT_GROUP, id), content, "", "", "")));

        assertThat(push(Map.of("stock.yml", "a: 2"))).isNull();
        assertThat(items()).containsEntry("flags.json", "{}").containsEntry("shop", "a: 1");
    }

    @Test
    void refusesAnEditThatWasDecidedJustBeforeTheFollowingBegan() {
        edit("orders", 0, "a: 1");

        assertThatThrownBy(() -> member.releases.commit(_ -> {
            set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);
            return new ChangePlan(new Caller("editor", Role.EDITOR, Caller.Means.NONE, "", null),
                    List.of(new ItemChange.Delete(item("orders"), 1L, null)), List.of(),
                    _ -> List.of());
        })).isInstanceOf(FollowsGitException.class);
    }

    @Test
    void doesNotBeginWhereAGrayReleaseRunsOrReviewIsAskedFor() {
        Settings settings = settings(host.httpUrl(), "", Edits.REFUSE);

        local.store.commit(Txn.of(new PutKey(GrayMark.of(item("orders")), Value.EMPTY))).join();
        assertThatThrownBy(() -> set(settings, KEPT)).hasMessageContaining("gray release");
        new NamespaceRules(local.store).set(ADMIN, HERE, 0, REVIEW);
        assertThatThrownBy(() -> set(settings, KEPT)).hasMessageContaining("review");
    }

    @Test
    void pushesEditsToTheFilesThatTheItemsCameFrom() {
        set(settings(host.httpUrl(), "shop", Edits.COMMIT), KEPT);
        push(Map.of("shop/orders/application.yml", "a: 1", "shop/stock.yml", "a: 1", "other.yml", "b: 1"));

        Release edited = edit("orders", 1, "a: 2");
        assertThat(edited.entry().comment()).isEqualTo("Raise it (commit " + host.head() + ")");
        edit("mail", 0, "a: 3");
        new Member(RULES).releases.delete(ADMIN, item("stock"), 1L);

        assertThat(Stream.of("shop/orders/application.yml", "shop/mail.yml", "shop/stock.yml", "other.yml")
                .map(host::read)).containsExactly("a: 2", "a: 3", null, "b: 1");
        assertThat(standing().applied().commit()).isEqualTo(new Commit(host.head(), ADMIN.name(), "Change stock"));
        assertThat(push(Map.of("other.yml", "b: 2"))).isNull();
        assertThat(last("orders")).isEqualTo(edited.entry());
    }

    @Test
    void makesOneCommitOfSeveralChangesAndKeepsTheCommentOfEach() {
        follow(Edits.COMMIT, FILES);

        member.releases.apply(ADMIN, List.of(new ItemChange.Delete(item("stock"), 1L, "x".repeat(500)),
                new ItemChange.RollBack(item("orders"), 1L, 1, "Back")));

        assertThat(last("stock").comment()).hasSize(500).endsWith("x (commit " + host.head() + ")");
        assertThat(last("orders").comment()).isEqualTo("Back (commit " + host.head() + ")");
    }

    @Test
    void saysHowToBringBackASecretThatACommitRemoved() {
        follow(Edits.COMMIT, Map.of("orders.yml", "a: '{secret}x'"));
        push(Map.of("orders.yml", "b: 1"));
        Undos undos = new Undos(local.store, member.releases, new ChangeSets(local.store, local.clock), local.clock);
        Runnable undo = () -> undos.revert(ADMIN, HERE, Map.of("orders", List.of(2L)),
                new UndoOptions(false, null, null, false, false, null, null));

        assertThatThrownBy(undo::run).hasMessageContaining("stop syncing");
        member.sources.remove(ADMIN, HERE);
        undo.run();

        assertThat(items().get("orders")).contains("{cipher}");
    }

    @Test
    void pushesNothingThatIsRefused() {
        String head = follow(Edits.COMMIT, FILES);
        Publication json = new Publication(DocumentFormat.JSON, "{}", null);

        assertThatThrownBy(() -> edit("orders", 7, "a: 2")).isInstanceOf(VersionMismatchException.class);
        assertThatThrownBy(() -> edit("orders", 1, "a: '{secret}x'")).hasMessageContaining("has a secret");
        assertThatThrownBy(() -> commit(new ItemChange.Stage(item("orders"), 1L, json)))
                .hasMessageContaining("no gray releases");
        assertThatThrownBy(() -> commit(new ItemChange.Publish(item("orders"), json, new Expectation.Version(1))))
                .hasMessageContaining("keeps its format");
        host.protectBranches();
        assertThatThrownBy(() -> edit("orders", 1, "a: 2")).isInstanceOf(FollowsGitException.class)
                .hasMessageContaining("protected branch");
        host.close();
        assertThatThrownBy(() -> edit("orders", 1, "a: 2")).isInstanceOf(GitUnavailableException.class);

        assertThat(host.head()).isEqualTo(head);
        assertThat(last("orders").version()).isOne();
    }

    @Test
    void saysThatWaitingDoesNotHelpWhileTheHeadNeedsConfirmation() {
        commit(new ItemChange.Publish(item("stock"), new Publication(DocumentFormat.YAML, "a: 0", null),
                new Expectation.Absent()));
        set(settings(host.httpUrl(), "", Edits.COMMIT), KEPT);
        assertThat(push(FILES).cause()).isEqualTo(Fetch.Cause.UNCONFIRMED);

        assertThatThrownBy(() -> edit("stock", 1, "a: 2")).hasMessageContaining("An admin must confirm it first");
    }

    @Test
    void overwritesNoPushOfOthers() {
        follow(Edits.COMMIT, FILES);
        host.commit(Map.of("stock.yml", "a: 5"));
        assertThatThrownBy(() -> edit("stock", 1, "a: 2")).hasMessageContaining(host.head() + " is not published");
        assertThat(standing().isPending()).isTrue();

        member.fetch();
        // The third answer tells the push where the branch is.
        duringAnswer(3, () -> host.commit(Map.of("stock.yml", "a: 6")));
        assertThatThrownBy(() -> edit("stock", 2, "a: 2")).hasMessageContaining("refuses the commit");
        assertThat(host.read("stock.yml")).isEqualTo("a: 6");
    }

    @Test
    void publishesAPushWhoseAnswerWasLostByTheNextFetch() {
        follow(Edits.COMMIT, FILES);
        host.afterPush(() -> {
            throw new IllegalStateException("hangs up");
        });

        assertThatThrownBy(() -> edit("orders", 1, "a: 2")).isInstanceOf(OutcomeUnknownException.class);

        member.fetch();
        assertThat(items()).containsEntry("orders", "a: 2");
    }

    @Test
    void publishesOnceWhenAnotherMemberFetchesThePushFirst() {
        follow(Edits.COMMIT, FILES);
        host.afterPush(() -> new Member(RULES).fetch());

        assertThatThrownBy(() -> edit("orders", 1, "a: 2")).isInstanceOf(OutcomeUnknownException.class);

        assertThat(last("orders").version()).isEqualTo(2);
        assertThat(standing().applied().commit().id()).isEqualTo(host.head());
    }
}
