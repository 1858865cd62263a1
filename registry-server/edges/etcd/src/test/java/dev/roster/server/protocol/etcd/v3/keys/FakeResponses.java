package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.Message;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.etcd.v3.Responses;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** A client that reads when the test says so, on a connection whose tasks run when the test looks. */
final class FakeResponses implements Responses {
    final List<Limit> rejections = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Message> sent = new ArrayList<>();

    /** How many more responses it takes. */
    int room = Integer.MAX_VALUE;
    long heldBytes;
    boolean completed;
    boolean urgent;

    /** Runs all tasks, and returns what was sent since the last look. */
    <A> List<A> take(Class<A> type) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        List<A> taken = sent.stream().map(type::cast).toList();
        sent.clear();
        return taken;
    }

    @Override
    public boolean isReady() {
        return room > 0;
    }

    @Override
    public void markUrgent() {
        urgent = true;
    }

    @Override
    public void send(Message response) {
        room--;
        sent.add(response);
    }

    @Override
    public void hold(long bytes) {
        heldBytes += bytes;
    }

    @Override
    public void noteRejection(Limit limit, String detail) {
        rejections.add(limit);
    }

    @Override
    public void release(long bytes) {
        heldBytes -= bytes;
    }

    @Override
    public void complete() {
        completed = true;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }
}
