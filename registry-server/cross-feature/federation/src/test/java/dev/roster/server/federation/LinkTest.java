package dev.roster.server.federation;

import static dev.roster.server.federation.Site.SHOP;
import static dev.roster.server.federation.Site.STAGING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.federation.FollowPosition;
import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkTest {
    @AutoClose
    private final Site east = new Site("east");
    @AutoClose
    private final Site west = new Site("west");

    @BeforeEach
    void follow() {
        east.follow(west);
    }

    /** Ports only ever rise, so a copy with a lower one than before is an older state over a newer one. */
    @Test
    void losesAndReordersNothingThroughCutsRestartsAndCompactions() throws InterruptedException {
        long seed = Long.getLong("roster.seed", new SecureRandom().nextLong());
        System.out.println("-Droster.seed=" + seed);
        Random random = new Random(seed);
        Map<String, Integer> truth = new HashMap<>();
        Map<String, Integer> highest = new HashMap<>();
        for (int step = 1; step <= 1500; step++) {
            String id = "i" + random.nextInt(20);
            switch (random.nextInt(12)) {
                case 0 -> east.restart();
                case 1 -> west.compact();
                case 2 -> east.link(west, request -> {
                    west.answer(request);
                    throw new IOException("the answer is lost");
                }).round();
                case 3, 4 -> east.ask();
                case 5 -> {
                    west.register("billing", id, step, InstanceStatus.DRAINING, Map.of());
                    truth.remove(id);
                }
                case 6 -> {
                    if (truth.remove(id) != null) {
                        west.deregister("billing", id);
                    }
                }
                default -> {
                    west.register("billing", id, step);
                    truth.put(id, step);
                }
            }
            east.copies(west).forEach((copy, port) -> assertThat(highest.merge(copy, port, Math::max)).isEqualTo(port));
        }
        east.settle();

        assertThat(east.copies(west)).isEqualTo(truth);
    }

    @Test
    void goesOnAfterARestartWithoutASnapshot() {
        east.settle();
        west.register("billing", "a", 1);
        east.restart();
        east.answers.clear();

        east.settle();

        assertThat(east.answers).noneMatch(FollowedChanges::snapshot);
        assertThat(east.copies(west)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsADeposedLeaderFromWritingWhatItWasToldLongAgo(boolean asSnapshot) throws InterruptedException {
        east.settle();
        west.register("billing", "a", 1);
        if (asSnapshot) {
            west.compact();
        }
        Link deposed = east.link(west, request -> {
            FollowedChanges late = west.answer(request);
            west.register("billing", "a", 2);
            east.settle();
            return late;
        });

        assertThat(deposed.round()).isFalse();
        assertThat(east.copies(west)).containsEntry("a", 2);
    }

    @Test
    void takesALargeNamespaceInPartsAndDropsNothingBeforeTheLast() {
        west.register("billing", "gone", 1);
        east.settle();
        west.deregister("billing", "gone");
        for (int i = 0; i < 1200; i++) {
            west.register("billing", "i" + i, 1, InstanceStatus.UP, Map.of("notes", "x".repeat(1000)));
        }
        for (int i = 0; i < 3; i++) {
            west.publish(STAGING, "large-" + i, DocumentFormat.TEXT, "x".repeat(400_000));
        }
        west.compact();

        east.ask();
        assertThat(east.copies(west)).containsKey("gone").hasSizeLessThan(1200);
        assertThat(east.first().revision()).isNull();
        east.restart();
        east.settle();

        assertThat(east.copies(west)).hasSize(1200).doesNotContainKey("gone");
        assertThat(east.healthy("billing")).hasSize(1200);
        assertThat(east.drafts(1)).hasSize(3);
    }

    @Test
    void followsARestoreOfTheOtherClusterBack(@TempDir Path folder) throws IOException {
        west.register("billing", "a", 1);
        west.backUp(folder.resolve("backup"));
        west.register("billing", "b", 2);
        east.settle();

        west.restore(folder.resolve("backup"));
        east.settle();

        assertThat(east.copies(west)).containsOnlyKeys("a");
    }

    @Test
    void doesNotTakeTheRevisionsOfAnotherClusterForThoseItKnows() throws InterruptedException {
        west.register("billing", "old", 1);
        east.settle();
        try (Site rebuilt = new Site("west")) {
            rebuilt.cluster = "a new one";
            Stream.of("a", "b", "c").forEach(id -> rebuilt.register("billing", id, 1));

            east.link(west, rebuilt::answer).round();
        }

        assertThat(east.copies(west)).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void catchesUpAfterItsOwnClusterWasRestored(@TempDir Path folder) throws IOException {
        east.settle();
        east.backUp(folder.resolve("backup"));
        west.register("billing", "a", 1);
        east.settle();

        east.restore(folder.resolve("backup"));
        east.settle();

        assertThat(east.healthy("billing")).containsExactly("west:a");
    }

    @Test
    void writesNothingWhileNothingChangesThoughBothFollowEachOther() {
        west.follow(east);
        west.register("billing", "a", 1);
        east.register("orders", "b", 1);
        for (int i = 0; i < 2; i++) {
            east.settle();
            west.settle();
        }
        List<Long> revisions = List.of(east.local.revision(), west.local.revision());

        east.settle();
        west.settle();

        assertThat(List.of(east.local.revision(), west.local.revision())).isEqualTo(revisions);
        assertThat(east.copies(west)).containsOnlyKeys("a");
        assertThat(west.copies(east)).containsOnlyKeys("b");
    }

    @Test
    void goesOnWithServicesWhileItemsAreRefusedAndTakesNoItemForDeleted() {
        west.publish(STAGING, "orders", "a: 1\n");
        east.publish(SHOP, "orders", "a: 1\n");
        east.settle();
        Caller whole = west.follower;
        west.follower = new Caller("east",
                Rights.of(Role.NONE, Map.of(SHOP, List.of(new Grant(Role.READER, null, null)))),
                Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);
        west.register("billing", "a", 1);
        west.publish(STAGING, "orders", "a: 2\n");

        east.settle();
        assertThat(east.healthy("billing")).containsExactly("west:a");
        assertThat(east.first().link().problem()).isEqualTo("the token may not read configs/staging");
        assertThat(east.sets.pending(Site.ADMIN, SHOP)).isEmpty();

        west.follower = whole;
        east.settle();
        assertThat(east.drafts(1)).containsEntry("orders", "a: 2\n");
        assertThat(east.first().link().problem()).isNull();
    }

    @Test
    void dropsTheStandInsWhenEveryNamespaceIsRefused() {
        west.register("billing", "a", 1);
        east.settle();
        Caller whole = west.follower;
        west.follower = Callers.of(Role.NONE);

        east.settle();
        assertThat(east.healthy("billing")).isEmpty();
        assertThat(east.first().link().problem()).isEqualTo("the token may not read configs/staging, services/shop");
        assertThat(east.answers.getLast().current()).isTrue();
        assertThatThrownBy(() -> west.answer(new FollowRequest("south", List.of("shop"), null, null, null)))
                .isInstanceOf(ForbiddenException.class);

        west.follower = whole;
        east.settle();
        assertThat(east.healthy("billing")).containsExactly("west:a");
    }

    @Test
    void letsTheOtherClusterFillNoMoreThanItsShare() {
        east.follow(west, new Topology.Source("west", Map.of(SHOP, SHOP), Map.of(), 1000));
        west.register("billing", "a", 1);
        east.settle();
        Stream.of("b", "c", "d").forEach(id -> west.register("billing", id, 1));

        east.local.pass(Site.BROKEN_AFTER);
        east.settle();

        assertThat(east.copies(west)).containsOnlyKeys("a");
        assertThat(east.first().link().problem()).contains("more than 1000 bytes: raise max-size");
    }

    @Test
    void takesASnapshotThatFitsOnlyWithoutTheOldCopies() {
        east.follow(west, new Topology.Source("west", Map.of(SHOP, SHOP), Map.of(), 3000));
        west.register("billing", "old", 1, InstanceStatus.UP, Map.of("a", "x".repeat(900), "b", "x".repeat(900)));
        east.settle();
        assertThat(east.copies(west)).containsOnlyKeys("old");
        west.deregister("billing", "old");
        west.register("billing", "new", 1, InstanceStatus.UP, Map.of("a", "x".repeat(900), "b", "x".repeat(900)));
        west.compact();

        east.settle();

        assertThat(east.copies(west)).containsOnlyKeys("new");
    }

    @Test
    void getsBelowItsShareByFollowingFewerNamespaces() {
        west.publish(STAGING, "large", DocumentFormat.TEXT, "x".repeat(5000));
        east.settle();
        west.register("billing", "a", 1);

        east.follow(west, new Topology.Source("west", Map.of(SHOP, SHOP), Map.of(), 1000));
        east.settle();

        assertThat(east.copies(west)).containsOnlyKeys("a");
    }

    @Test
    void countsItemsThatStayBecauseTheyAreRefused() {
        east.follow(west, new Topology.Source("west", Map.of(SHOP, SHOP), Map.of(STAGING, SHOP), 6000));
        west.publish(STAGING, "large", DocumentFormat.TEXT, "x".repeat(5000));
        east.settle();
        west.follower = new Caller("east",
                Rights.of(Role.NONE, Map.of(SHOP, List.of(new Grant(Role.READER, null, null)))),
                Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);
        Stream.of("a", "b", "c").forEach(id -> west.register("billing", id, 1));

        east.local.pass(Site.BROKEN_AFTER);
        east.settle();

        assertThat(east.copies(west)).isEmpty();
        assertThat(east.first().link().problem()).contains("more than 6000 bytes");
    }

    @Test
    void pilesNothingUpThroughSnapshotsThatNeverEnd() {
        east.follow(west, new Topology.Source("west", Map.of(SHOP, SHOP), Map.of(STAGING, SHOP), 700_000));
        for (int i = 0; i < 5; i++) {
            west.publish(STAGING, "large-" + i, DocumentFormat.TEXT, "x".repeat(300_000));
            west.publish(STAGING, "larger-" + i, DocumentFormat.TEXT, "x".repeat(300_000));
            west.compact();
            assertThat(east.ask()).isTrue();
            west.delete(STAGING, "large-" + i);
            west.delete(STAGING, "larger-" + i);
        }

        assertThat(east.store.view().count(FederationKeys.items("west"))).isLessThanOrEqualTo(4);
    }

    @Test
    void storesNothingOfADataCenterWithAnotherName() throws InterruptedException {
        try (Site north = new Site("north")) {
            north.register("billing", "a", 1);

            assertThat(east.link(west, north::answer).round()).isFalse();
        }

        assertThat(east.copies(west)).isEmpty();
        assertThat(east.first().link().problem()).endsWith("identifies itself as north");
    }

    @Test
    void answersOnlyTheFollowersThatItKnows() {
        assertThatThrownBy(() -> west.answer(new FollowRequest("south", List.of("shop"), null, null, null)))
                .hasMessageContaining("roster.federation.followers.<name>=the-reader");
        assertThatThrownBy(() -> west.answer(new FollowRequest("east", List.of("shop"), null,
                new FollowPosition(west.cluster, 0, "odd"), null))).hasMessageContaining("position.after");
    }
}
