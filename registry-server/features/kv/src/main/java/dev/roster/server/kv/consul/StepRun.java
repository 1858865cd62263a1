package dev.roster.server.kv.consul;

import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.consul.TransactionResult.Reason;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Applies the steps of a transaction to a draft. Continues after a failure, so that all failures are reported. */
final class StepRun {

    private final Caller caller;
    private final Layout layout;
    private final Draft draft;
    private final List<Entry> results = new ArrayList<>();
    private final List<TransactionResult.Failure> failures = new ArrayList<>();
    private long resultBytes;

    StepRun(Caller caller, Layout layout, Draft draft) {
        this.caller = caller;
        this.layout = layout;
        this.draft = draft;
    }

    TransactionResult run(List<Step> steps) {
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            Reason obstacle = obstacle(step);
            if (obstacle == null) {
                take(step);
            } else {
                failures.add(new TransactionResult.Failure(i, obstacle, draft.read(step.key()).orElse(null)));
            }
        }
        return new TransactionResult(failures.isEmpty() ? results : List.of(), failures);
    }

    private @Nullable Reason obstacle(Step step) {
        Predicate<Entry> atIndex = entry -> entry.modified() == step.index() && entry.modified() != Draft.PENDING;
        Predicate<Entry> held = entry -> entry.attributes().session().equals(step.session());
        return switch (step.verb()) {
            case SET, DELETE, DELETE_TREE, GET_OR_EMPTY, GET_TREE -> null;
            case GET -> exists(step) ? null : Reason.ABSENT;
            case CHECK_NOT_EXISTS -> exists(step) ? Reason.EXISTS : null;
            case CHECK_INDEX -> unless(step, atIndex, Reason.OTHER_INDEX);
            case CAS -> (step.index() == 0 && !exists(step)) ? null : unless(step, atIndex, Reason.OTHER_INDEX);
            case DELETE_CAS -> exists(step) ? unless(step, atIndex, Reason.OTHER_INDEX) : null;
            case CHECK_SESSION -> unless(step, held, Reason.OTHER_HOLDER);
            case UNLOCK -> step.session().isEmpty() ? Reason.NO_SESSION : unless(step, held, Reason.OTHER_HOLDER);
            case LOCK -> obstacleToLock(step);
        };
    }

    private boolean exists(Step step) {
        return draft.read(step.key()).isPresent();
    }

    private @Nullable Reason unless(Step step, Predicate<Entry> condition, Reason otherwise) {
        Optional<Entry> found = draft.read(step.key());
        if (found.isEmpty()) {
            return Reason.ABSENT;
        }
        return condition.test(found.get()) ? null : otherwise;
    }

    /** An expired holder blocks the lock until its end, and with it the lock delay, is committed. */
    private @Nullable Reason obstacleToLock(Step step) {
        String id = step.session();
        if (draft.depend(layout.delays.key(step.key())).isPresent()) {
            return Reason.LOCK_DELAY;
        }
        if (!Session.isId(id) || draft.depend(layout.alive.key(id)).isEmpty()) {
            return Reason.NO_SESSION;
        }
        Session.decode(draft.depend(layout.sessions.key(id)).orElseThrow()).requireUser(caller, layout.tree);
        String holder = draft.read(step.key()).map(entry -> entry.attributes().session()).orElse("");
        return (holder.isEmpty() || holder.equals(id)) ? null : Reason.OTHER_HOLDER;
    }

    private void take(Step step) {
        String key = step.key();
        switch (step.verb()) {
            case SET, CAS -> write(step, UnaryOperator.identity());
            case LOCK -> write(step, attributes -> attributes.lockedBy(step.session()));
            case UNLOCK -> write(step, Entry.Attributes::released);
            case DELETE, DELETE_CAS -> draft.delete(key);
            case DELETE_TREE -> draft.deleteTree(key);
            case GET, GET_OR_EMPTY ->
                tell(draft.read(key).orElseGet(() -> new Entry(key, Value.EMPTY, Entry.Attributes.NONE, 0, 0)));
            case GET_TREE -> draft.readTree(key).stream().filter(this::isVisible).forEach(this::tell);
            case CHECK_INDEX, CHECK_SESSION, CHECK_NOT_EXISTS ->
                draft.read(key).map(Entry::withoutValue).ifPresent(this::tell);
        }
    }

    private boolean isVisible(Entry entry) {
        return layout.tree.allows(caller, Tree.READ, KeyRange.of(Key.of(entry.key())));
    }

    private void write(Step step, UnaryOperator<Entry.Attributes> lock) {
        tell(draft.write(step.key(), step.value(), before -> lock.apply(before).withFlags(step.flags()))
                .withoutValue());
    }

    private void tell(Entry entry) {
        results.add(entry);
        resultBytes += entry.key().length() + entry.value().size();
        KeyLimits.checkAnswer(results.size(), resultBytes);
    }
}
