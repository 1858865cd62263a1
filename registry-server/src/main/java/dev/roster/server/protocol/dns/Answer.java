package dev.roster.server.protocol.dns;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;

/**
 * What is said to a question, before it is cut to size.
 *
 * @param code of {@link Rcode}
 * @param authoritative whether it is about one of our names
 */
record Answer(int code, boolean authoritative, List<Record> records, List<Record> authority, List<Record> additional) {

    static Answer error(int code) {
        return new Answer(code, false, List.of(), List.of(), List.of());
    }

    static Answer of(List<Record> records, List<Record> additional) {
        return new Answer(Rcode.NOERROR, true, records, List.of(), additional);
    }

    /** Returns the name at which it ends, if that is still to be resolved. */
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
