package dev.roster.server.protocol.dns;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;

/**
 * The answer to a DNS question, before truncation.
 *
 * @param code an {@link Rcode}
 * @param authoritative whether the name is in our zone
 */
record Answer(int code, boolean authoritative, List<Record> records, List<Record> authority, List<Record> additional) {

    static Answer error(int code) {
        return new Answer(code, false, List.of(), List.of(), List.of());
    }

    static Answer of(List<Record> records, List<Record> additional) {
        return new Answer(Rcode.NOERROR, true, records, List.of(), additional);
    }

    /** Returns the target of a final CNAME that has yet to be resolved. */
    Optional<Name> alias() {
        return !records.isEmpty() && records.getLast() instanceof CNAMERecord alias
                ? Optional.of(alias.getTarget())
                : Optional.empty();
    }

    /** Returns it with the records that its alias leads to. */
    Answer followedBy(Answer rest) {
        return of(Stream.concat(records.stream(), rest.records.stream()).distinct().toList(), List.of());
    }
}
