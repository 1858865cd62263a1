package dev.roster.system.zookeeper;

import static dev.roster.system.zookeeper.Clients.PATIENCE_SECONDS;
import static dev.roster.system.zookeeper.Clients.bytes;
import static dev.roster.system.zookeeper.Clients.text;

import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;

/** Programs with the recipes by which sessions wait for each other. */
final class LockRecipes {

    private LockRecipes() {}

    static void mutex(Run run) throws Exception {
        run.first.create().forPath("/sum", bytes("0"));
        run.both(client -> {
            InterProcessMutex lock = new InterProcessMutex(client, "/lock");
            for (int i = 0; i < 10; i++) {
                lock.acquire();
                client.setData().forPath("/sum",
                        bytes(Integer.toString(Integer.parseInt(text(client.getData().forPath("/sum"))) + 1)));
                lock.release();
            }
        });
        run.note("sum", text(run.first.getData().forPath("/sum")));

        new InterProcessMutex(run.second, "/lock").acquire();
        InterProcessMutex wanted = new InterProcessMutex(run.first, "/lock");
        run.note("taken while held", tryOnce(wanted));
        Future<Boolean> waiter = run.aside(() -> wanted.acquire(PATIENCE_SECONDS, TimeUnit.SECONDS));
        run.awaitChildren("/lock", 2);
        run.second.close();
        run.note("taken after the holder's session", waiter.get());
    }

    static void readWriteLock(Run run) throws Exception {
        var mine = new InterProcessReadWriteLock(run.first, "/lock");
        var theirs = new InterProcessReadWriteLock(run.second, "/lock");
        mine.readLock().acquire();
        run.note("reader beside reader", tryOnce(theirs.readLock()));
        run.note("writer beside reader", tryOnce(theirs.writeLock()));
        Future<Boolean> writer = run.aside(() -> theirs.writeLock().acquire(PATIENCE_SECONDS, TimeUnit.SECONDS));
        run.awaitChildren("/lock", 2);
        run.note("reader behind waiting writer", tryOnce(theirs.readLock()));
        mine.readLock().release();
        run.note("writer after reader", writer.get());
        run.note("reader beside writer", tryOnce(mine.readLock()));
    }

    static void semaphore(Run run) throws Exception {
        var mine = new InterProcessSemaphoreV2(run.first, "/permits", 2);
        var theirs = new InterProcessSemaphoreV2(run.second, "/permits", 2);
        var held = mine.acquire(2);
        run.note("third permit", theirs.acquire(50, TimeUnit.MILLISECONDS));
        Future<Integer> waiter = run.aside(() -> theirs.acquire(2).size());
        run.awaitChildren("/permits/leases", 3);
        mine.returnAll(held);
        run.note("permits after their return", waiter.get());
        run.note("holders", mine.getParticipantNodes().size());
    }

    static void leaderLatch(Run run) throws Exception {
        try (LeaderLatch heir = new LeaderLatch(run.second, "/leader", "heir")) {
            try (LeaderLatch leader = new LeaderLatch(run.first, "/leader", "founder")) {
                leader.start();
                leader.await();
                heir.start();
                run.awaitChildren("/leader", 2);
                run.note("participants", heir.getParticipants());
                run.note("heir leads", heir.hasLeadership());
            }
            heir.await();
            run.note("participants", heir.getParticipants());
        }
    }

    static void leaderSelector(Run run) throws Exception {
        Semaphore resignations = new Semaphore(0);
        try (LeaderSelector founder = selector(run, run.first, "founder", resignations);
                LeaderSelector heir = selector(run, run.second, "heir", resignations)) {
            founder.start();
            run.noteTold();
            heir.start();
            run.awaitChildren("/leader", 2);
            run.note("participants", heir.getParticipants());
            resignations.release(2);
            for (int i = 0; i < 3; i++) {
                run.noteTold();
            }
            run.awaitChildren("/leader", 0);
        }
    }

    static void barriers(Run run) throws Exception {
        DistributedBarrier mine = new DistributedBarrier(run.first, "/barrier");
        DistributedBarrier theirs = new DistributedBarrier(run.second, "/barrier");
        mine.setBarrier();
        Future<Boolean> waiter = run.aside(() -> theirs.waitOnBarrier(PATIENCE_SECONDS, TimeUnit.SECONDS));
        run.note("passed while set", mine.waitOnBarrier(50, TimeUnit.MILLISECONDS));
        mine.removeBarrier();
        run.note("passed when removed", waiter.get());

        // The recipe loses a member if another leaves before it has seen that all are there.
        CyclicBarrier inside = new CyclicBarrier(2);
        run.both(client -> {
            var barrier = new DistributedDoubleBarrier(client, "/double", 2);
            run.told.add("comes");
            barrier.enter();
            run.told.add("works");
            inside.await();
            barrier.leave();
            run.told.add("has left");
        });
        run.note("double barrier", run.told);
    }

    private static boolean tryOnce(InterProcessMutex lock) throws Exception {
        boolean taken = lock.acquire(0, TimeUnit.SECONDS);
        if (taken) {
            lock.release();
        }
        return taken;
    }

    private static LeaderSelector selector(Run run, CuratorFramework client, String id, Semaphore resignations) {
        LeaderSelector selector = new LeaderSelector(client, "/leader", new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework leader) throws InterruptedException {
                run.told.add(id + " leads");
                resignations.acquire();
                run.told.add(id + " resigns");
            }
        });
        selector.setId(id);
        return selector;
    }
}
