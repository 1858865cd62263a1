package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.roster.etcd.ResponseHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Which revision of Roster stands for which of etcd. etcd counts its writes one by one, while Roster's numbers skip what others
 * write; so each write that both have made gives a pair.
 */
final class Revisions {

    /** A revision that neither server reaches. */
    static final long FUTURE = 1_000_000_000;

    private final long first;
    private final List<Long> ofRoster = new ArrayList<>();

    Revisions(long etcd, long roster) {
        first = etcd;
        ofRoster.add(roster);
    }

    /** Returns etcd's first revision that has a pair. */
    long first() {
        return first;
    }

    /** Returns etcd's present revision. */
    long latest() {
        return first + ofRoster.size() - 1;
    }

    /** Notes the revisions in the headers of two answers to one request. */
    void answered(long etcd, long roster) {
        if (etcd > latest()) {
            assertThat(etcd).as("etcd's revision, which nobody else may raise").isEqualTo(latest() + 1);
            assertThat(roster).as("Roster's revision after a write").isGreaterThan(ofRoster.getLast());
            ofRoster.add(roster);
        }
    }

    /** Puts a request to etcd in Roster's revisions. */
    Message forRoster(Message request) {
        return withNumbers(request, (field, number) -> {
            if (!isRevision(field) || number <= 0 || number == FUTURE) {
                return number;
            }
            return number > latest() ? ofRoster.getLast() + 1 : ofRoster.get((int) (number - first));
        });
    }

    /**
     * Puts an answer of Roster in etcd's revisions. A header may have one that was skipped, which counts as the one before it. A
     * skipped revision elsewhere is given as negative, so that it differs.
     */
    Message fromRoster(Message answer) {
        return withNumbers(withoutIds(answer), (field, number) -> {
            if (!isRevision(field)) {
                return number;
            }
            int at = Collections.binarySearch(ofRoster, number);
            if (at >= 0) {
                return first + at;
            }
            return isOfHeader(field) ? first - at - 2 : -number;
        });
    }

    /** Leaves of the ids and the term in headers only whether they are there. */
    static Message withoutIds(Message answer) {
        return withNumbers(answer, (field, number) -> isOfHeader(field) && !isRevision(field) ? 1 : number);
    }

    private static boolean isRevision(FieldDescriptor field) {
        return field.getName().endsWith("revision");
    }

    private static boolean isOfHeader(FieldDescriptor field) {
        return field.getContainingType().equals(ResponseHeader.getDescriptor());
    }

    private static Message withNumbers(Message message, BiFunction<FieldDescriptor, Long, Long> change) {
        Message.Builder changed = message.toBuilder();
        message.getAllFields()
                .forEach((field, value) -> changed.setField(field, valueWithNumbers(field, value, change)));
        return changed.build();
    }

    private static Object valueWithNumbers(FieldDescriptor field, Object value,
            BiFunction<FieldDescriptor, Long, Long> change) {
        return switch (value) {
            case Long number -> change.apply(field, number);
            case Message inner -> withNumbers(inner, change);
            case List<?> values -> values.stream().map(each -> valueWithNumbers(field, each, change)).toList();
            default -> value;
        };
    }
}
