package dev.roster.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.cli.command.Refused;
import dev.roster.cli.takeover.ForeignRegistry.Entry;
import dev.roster.cli.takeover.ForeignRegistry.Listing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MirrorRoundsTest {

    private final Registry old = new Registry();
    private final Registry roster = new Registry();
    private final List<String> told = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final MirrorRounds rounds = new MirrorRounds(
            List.of(new InstanceMirror(old, roster, "Roster"), new InstanceMirror(roster, old, "old")), told::add,
            nanos::get);

    @Test
    void followsAnInstanceThatMovesAndNeverCopiesACopy() throws Refused {
        old.entries.add(orders(false));
        rounds.first(false);
        rounds.next();
        old.entries.clear();
        roster.entries.add(orders(false));
        rounds.next();
        assertThat(roster.entries).containsExactly(orders(false));
        roster.entries.clear();
        roster.hasOneDown = true;
        rounds.next();

        assertThat(told).containsExactly("add orders at Roster", "remove orders at Roster", "add orders at old",
                "remove orders at old");
    }

    @Test
    void renewsCopiesWhileTheirServerIsAwayAndSaysSoOnce() throws Refused {
        old.entries.add(orders(false));
        rounds.first(false);
        old.away = true;
        for (int round = 0; round < 12; round++) {
            nanos.addAndGet(Duration.ofSeconds(5).toNanos());
            rounds.next();
        }

        assertThat(roster.entries).containsExactly(orders(true));
        assertThat(roster.renewals).isEqualTo(2);
        assertThat(told).containsExactly("add orders at Roster", "failed to compare: away");
    }

    @Test
    void keepsCopiesWhileTheirServerShowsNothingUntilToldToRemoveThem() throws Refused {
        old.entries.add(orders(false));
        rounds.first(false);
        old.entries.clear();
        rounds.next();
        rounds.next();

        assertThat(roster.entries).containsExactly(orders(true));
        assertThat(told).hasSize(2).last().asString().contains("shows no instances", "--remove");

        new MirrorRounds(List.of(new InstanceMirror(null, roster, "Roster")), told::add, nanos::get).first(false);
        assertThat(roster.entries).isEmpty();
    }

    private static Entry orders(boolean isCopy) {
        return new Entry("orders", isCopy, "digest", JsonMapper.shared().createObjectNode());
    }

    private static final class Registry implements ForeignRegistry {
        final List<Entry> entries = new ArrayList<>();
        boolean away;
        boolean hasOneDown;
        int renewals;

        @Override
        public Listing read() throws Refused {
            if (away) {
                throw new Refused("away");
            }
            return new Listing(List.copyOf(entries), entries.isEmpty() && !hasOneDown);
        }

        @Override
        public void register(Entry copy) {
            entries.add(new Entry(copy.name(), true, copy.digest(), copy.copy()));
        }

        @Override
        public void remove(Entry copy) {
            entries.remove(copy);
        }

        @Override
        public void renewCopies() {
            renewals++;
        }
    }
}
