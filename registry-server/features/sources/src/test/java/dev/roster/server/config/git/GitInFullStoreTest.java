package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.capacity.DiskReserve;
import dev.roster.server.capacity.Reserve;
import dev.roster.server.capacity.ReservingStore;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.StoreException.StateFullException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The store only reports a size of 97 %; it does not grow with what these tests write. */
class GitInFullStoreTest extends GitFixture {
    private static final String LARGE = "a: " + "x".repeat(200_000);

    private final Reserve reserve = new Reserve(local.store::view, () -> 31L << 20, () -> 32L << 20, () -> 1);
    private final DiskReserve disk = new DiskReserve(OptionalLong::empty, () -> 1);
    private final Member full = new Member(RULES, new ReservingStore(local.store, reserve, disk,
            new SpaceCensus(local.store::view, reserve, disk, (_, _) -> false, local.clock)));

    @Override
    String follow(Edits edits, Map<String, String> files) {
        Settings strict = settings(host.httpUrl(), "", edits);
        set(new Settings(strict.location(), "", List.of(), strict.pollInterval(), edits, false, false), KEPT);
        assertThat(push(files)).isNull();
        return host.head();
    }

    @Test
    void reportsACommitWithoutRoom() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));

        host.commit(Map.of("orders.yml", LARGE));
        assertThat(full.fetch().reason()).contains("the store is full");

        host.commit(Map.of("orders.yml", "a: 2"));
        assertThat(full.fetch()).isNull();
    }

    @Test
    void aLargeFileHoldsBackOnlyItsApplicationUntilThereIsRoom() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1", "stock.yml", "a: 1"));

        host.commit(Map.of("orders.yml", LARGE, "orders-dev.yml", "a: 2", "stock.yml", "a: 2"));
        assertThat(full.fetch().faults()).extracting(FileWarning::file).containsExactly("orders.yml");
        assertThat(full.fetch().faults()).extracting(FileWarning::file).containsExactly("orders.yml");
        assertThat(items()).isEqualTo(Map.of("orders", "a: 1", "stock", "a: 2"));

        assertThat(member.fetch()).isNull();
        assertThat(items()).containsEntry("orders", LARGE).containsKey("orders-dev");
    }

    @Test
    void aFileThatHasUsedUpItsShareHoldsBackNoLargerOne() {
        follow(Edits.REFUSE, Map.of("batch.yml", "a: 1", "orders.yml", "a: 1"));
        for (int n = 0; full.fetch() == null; n++) {
            assertThat(n).isLessThan(30);
            host.commit(Map.of("batch.yml", "a: " + n + "x".repeat(6000)));
        }

        host.commit(Map.of("orders.yml", "a: " + "x".repeat(7000)));

        assertThat(full.fetch().faults()).extracting(FileWarning::file).containsExactly("batch.yml");
        assertThat(last("orders").version()).isEqualTo(2);
    }

    @Test
    void publishesTheRevertOfALargeFile() {
        follow(Edits.REFUSE, Map.of("orders.yml", LARGE, "stock.yml", "a: 1"));
        push(Map.of("orders.yml", "a: bad"));

        host.commit(Map.of("orders.yml", LARGE, "stock.yml", LARGE));
        full.fetch();

        assertThat(items()).isEqualTo(Map.of("orders", LARGE, "stock", "a: 1"));
    }

    @Test
    void rollsBackOnTopOfARejectedCommit() {
        follow(Edits.COMMIT, Map.of("orders.yml", "a: 1", "application.yml", "a: 1"));
        push(Map.of("orders.yml", "a: bad"));
        String applied = host.head();
        host.commit(Map.of("application.yml", LARGE));
        full.fetch();

        assertThatThrownBy(() -> edit(full, "application", 1, "a: 2")).hasMessageContaining("held back");
        full.releases.commit(_ -> new ChangePlan(new Caller("ann", Role.EDITOR, Caller.Means.NONE, "", null),
                List.of(new ItemChange.RollBack(item("orders"), 2L, 1, null)),
                List.of(), _ -> List.of()));

        assertThat(items()).isEqualTo(Map.of("orders", "a: 1", "application", "a: 1"));
        assertThat(host.read("orders.yml")).isEqualTo("a: 1");
        assertThat(standing().applied().commit().id()).isEqualTo(applied);
        assertThat(member.fetch()).isNull();
        assertThat(items()).isEqualTo(Map.of("orders", "a: 1", "application", LARGE));
    }

    @Test
    void pushesNoEditThatHasNoRoom() {
        String head = follow(Edits.COMMIT, Map.of("orders.yml", "a: 1"));

        assertThatThrownBy(() -> edit(full, "orders", 1, LARGE)).isInstanceOf(StateFullException.class);

        assertThat(host.head()).isEqualTo(head);
    }
}
