package dev.roster.console.coordination;

import dev.roster.api.coordination.Barrier;
import dev.roster.api.coordination.BarrierPhase;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.client.ApiCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Something that cannot be taken back, with what it would do.
 *
 * @param key begins the keys of its title, its button, and the message after it
 * @param name what it is done to
 * @param seen tells the state that the consequences hold for from others
 * @param needsReason whether it interrupts a program, whose people will ask why
 * @param call does it
 */
record Question(String key, String name, List<Sentence> consequences, String seen, boolean needsReason, ApiCall call) {

    private static final int MAX_REASON_CHARACTERS = 200;

    /** Ends a claim, held or not; nothing if it has ended by itself. */
    static Optional<Question> ofClaim(Topic topic, ClaimQueue line, String id) {
        return line.claims().stream().filter(claim -> claim.claim().equals(id)).findFirst().map(claim -> {
            String key = claim.held() ? "coord.break." + topic.key() : "coord.dismiss";
            List<Sentence> consequences = new ArrayList<>();
            consequences
                    .add(Sentence.of(key + ".text", Row.program(claim.sessionName(), claim.session()), claim.owner(),
                            claim.permits()));
            if (claim.held()) {
                consequences.add(line.claims().stream().filter(other -> !other.held()).findFirst()
                        .map(next -> Sentence.of("coord.break.next", Row.program(next.sessionName(), next.session())))
                        .orElse(Sentence.of("coord.break.nobody")));
                consequences.add(Sentence.of("coord.break.fencing", String.valueOf(claim.fencingToken())));
            }
            return new Question(key, line.name(), consequences, claim.session() + "/" + claim.fencingToken(), true,
                    ApiCall.delete(topic.resource() + "/claims/{claim}", line.namespace(), line.name(), id));
        });
    }

    /** Sends a party away; nothing if it has left by itself. */
    static Optional<Question> ofArrival(Barrier barrier, String id) {
        return barrier.arrivals().stream().filter(arrival -> arrival.arrival().equals(id)).findFirst()
                .map(arrival -> new Question("coord.send-away", barrier.name(),
                        List.of(Sentence.of(
                                barrier.phase() == BarrierPhase.WAITING
                                        ? "coord.send-away.breaks"
                                        : "coord.send-away.text",
                                Row.program(arrival.sessionName(), arrival.session()))),
                        Long.toString(arrival.revision()), true,
                        ApiCall.delete(Topic.BARRIERS.resource() + "/arrivals/{arrival}", barrier.namespace(),
                                barrier.name(), id)));
    }

    /** @param held names of what it is known to hold */
    static Question ofSession(CoordinationSession session, List<String> held) {
        List<Sentence> consequences = new ArrayList<>();
        consequences.add(Sentence.of("coord.end.text", session.owner()));
        if (!held.isEmpty()) {
            consequences.add(Sentence.of("coord.end.holds", String.join(", ", held)));
        }
        return new Question("coord.end", Row.program(session.name(), session.id()), consequences, "", true,
                ApiCall.delete(Topic.SESSIONS.resource(), session.namespace(), session.id()));
    }

    /** @param amount its items, its value, its parties or its permits */
    static Question ofRemoval(Topic topic, String ns, String name, long amount) {
        return new Question("coord.remove", name, List.of(Sentence.of("coord.remove." + topic.key(), amount)), "",
                false,
                ApiCall.delete(topic.resource(), ns, name));
    }

    static boolean isReason(String text) {
        return !text.isBlank() && text.length() <= MAX_REASON_CHARACTERS;
    }
}
