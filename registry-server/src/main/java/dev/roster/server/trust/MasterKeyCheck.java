package dev.roster.server.trust;

import dev.roster.server.config.secret.SecretVault.Sample;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that this member lacks a master key that stored secrets need, and decides whether it may be ready anyway.
 *
 * <p>A member that is not ready stays so until the voters confirm that no majority has the key either. So a rolling
 * update with a wrong key stops at its first member, even if the others are older or fail. A member that is ready stays
 * so until a majority confirms that it has the key. So a lost key, or an outage of a key management service, does not
 * take discovery down. Thread-safe.
 */
public final class MasterKeyCheck {
    private static final Logger log = LoggerFactory.getLogger(MasterKeyCheck.class);

    private final Supplier<List<Sample>> samples;
    private final SharedKeyWrapping wrapping;
    private List<KeyProblem> reported = List.of();
    private volatile State state = State.STARTING;

    private enum State {
        STARTING, READY, NOT_READY
    }

    /** @param samples a stored data key of each master key in use */
    public MasterKeyCheck(Supplier<List<Sample>> samples, SharedKeyWrapping wrapping) {
        this.samples = samples;
        this.wrapping = wrapping;
    }

    /** Returns whether this member may be ready. Call it only once it has caught up; the first call runs the check. */
    public boolean admits() {
        if (state == State.STARTING) {
            run();
        }
        return state == State.READY;
    }

    /** Repeats the check. Call it only once this member has caught up. */
    public synchronized void run() {
        Map<Sample, KeyProblem> problems = wrapping.check(samples.get());
        report(List.copyOf(problems.values()));
        boolean othersHaveIt = problems.keySet().stream().map(sample -> wrapping.poll(sample, false))
                .anyMatch(poll -> state == State.READY ? poll.majorityHasIt() : poll.majorityMayHaveIt());
        if (othersHaveIt && state != State.NOT_READY) {
            log.warn("This member is not ready until it has the missing master key, or half of the voters lack it too");
        }
        state = othersHaveIt ? State.NOT_READY : State.READY;
    }

    private void report(List<KeyProblem> problems) {
        if (!problems.equals(reported)) {
            if (problems.isEmpty()) {
                log.info("This member can decrypt secrets again");
            }
            problems.forEach(problem -> log.error(
                    "This member cannot decrypt secrets: {}. {}; see docs/operating/encryption-keys.md",
                    problem.message(), problem.isRemote() ? "It keeps trying" : "Add that key to its master keys"));
            reported = problems;
        }
    }
}
