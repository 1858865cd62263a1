package dev.roster.server.protocol.dns;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A client's message, which determines the form of its response.
 *
 * @param message only the header if the rest is malformed
 * @param bytes its size
 */
record Query(Message message, int bytes, boolean byUdp) {

    /**
     * Limit (DNS): Size of a UDP response with EDNS.
     *
     * <p>The largest payload that no IPv6 link fragments. Fragments get lost, and can be forged.
     */
    static final int MAX_UDP_BYTES = 1232;

    /** What every client takes (RFC 1035, section 4.2.1). */
    private static final int MIN_UDP_BYTES = 512;

    /** What a record takes beside its data, with a name that points at an earlier one. */
    private static final int RECORD_BYTES = 12;

    /** One for EDNS, and a signature, which is ignored. */
    private static final int MAX_ADDITIONAL = 2;

    /** Parses a query; empty for a response or a headerless message, so two servers cannot be made to loop. */
    static Optional<Query> read(byte[] bytes, boolean byUdp) {
        try {
            Header header = new Header(bytes);
            return header.getFlag(Flags.QR)
                    ? Optional.empty()
                    : Optional.of(new Query(parse(header, bytes), bytes.length, byUdp));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Message parse(Header header, byte[] bytes) {
        Message bare = new Message(header.getID());
        bare.getHeader().setOpcode(header.getOpcode());
        boolean isQuestion = header.getCount(Section.QUESTION) == 1 && header.getCount(Section.ANSWER) == 0
                && header.getCount(Section.AUTHORITY) == 0 && header.getCount(Section.ADDITIONAL) <= MAX_ADDITIONAL;
        try {
            return isQuestion ? new Message(bytes) : bare;
        } catch (IOException | RuntimeException e) {
            // The parsers of some record types throw unchecked exceptions for bad data.
            return bare;
        }
    }

    /** Returns why it cannot be answered, or {@link Rcode#NOERROR}. */
    int fault() {
        Record question = message.getQuestion();
        if (message.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (question == null
                || message.getSection(Section.ADDITIONAL).stream().filter(OPTRecord.class::isInstance).count() > 1) {
            return Rcode.FORMERR;
        }
        if (message.getOPT() != null && message.getOPT().getVersion() != 0) {
            return Rcode.BADVERS;
        }
        boolean isTransfer = question.getType() == Type.AXFR || question.getType() == Type.IXFR;
        return isTransfer || question.getDClass() != DClass.IN ? Rcode.REFUSED : Rcode.NOERROR;
    }

    Name name() {
        return message.getQuestion().getName();
    }

    int type() {
        return message.getQuestion().getType();
    }

    boolean wantsRecursion() {
        return message.getHeader().getFlag(Flags.RD);
    }

    /** Returns the size of the largest answer. */
    int maxBytes() {
        if (!byUdp) {
            return Message.MAXLENGTH;
        }
        OPTRecord edns = message.getOPT();
        return edns == null ? MIN_UDP_BYTES : Math.clamp(edns.getPayloadSize(), MIN_UDP_BYTES, MAX_UDP_BYTES);
    }

    /** Returns an error that is no larger than the query. */
    byte[] refusal(int code) {
        return small(emptyReply(code));
    }

    /** Returns an answer that is no larger than the query, and has the client ask again by TCP. */
    byte[] referralToTcp() {
        Message reply = emptyReply(Rcode.NOERROR);
        reply.getHeader().setFlag(Flags.TC);
        return small(reply);
    }

    /**
     * Returns as much of an answer as fits. Additional records are dropped first, and their loss is no truncation (RFC
     * 2181, section 9).
     */
    byte[] reply(Answer answer, boolean recursionAvailable) {
        Message reply = emptyReply(answer.code());
        if (answer.authoritative()) {
            reply.getHeader().setFlag(Flags.AA);
        }
        if (recursionAvailable) {
            reply.getHeader().setFlag(Flags.RA);
        }
        // The library drops a set of records as a whole; but some instances serve a client better than none.
        List<Record> records = answer.authoritative()
                ? fitting(answer.records(), roomIn(reply))
                : answer.records();
        records.forEach(one -> reply.addRecord(one, Section.ANSWER));
        if (records.size() == answer.records().size()) {
            answer.authority().forEach(one -> reply.addRecord(one, Section.AUTHORITY));
            answer.additional().forEach(one -> reply.addRecord(one, Section.ADDITIONAL));
        } else if (byUdp) {
            reply.getHeader().setFlag(Flags.TC);
        }
        return reply.toWire(maxBytes());
    }

    /** The library counts the header twice when it cuts a message. */
    private int roomIn(Message reply) {
        return maxBytes() - reply.toWire().length - Header.LENGTH;
    }

    private static List<Record> fitting(List<Record> records, int roomBytes) {
        int left = roomBytes;
        int count = 0;
        for (Record one : records) {
            left -= RECORD_BYTES + one.rdataToWireCanonical().length;
            if (left < 0) {
                break;
            }
            count++;
        }
        return records.subList(0, count);
    }

    /** Drops the question if needed: a name that arrived compressed is longer when it is echoed. */
    private byte[] small(Message reply) {
        if (reply.toWire().length > bytes) {
            reply.removeAllRecords(Section.QUESTION);
        }
        return reply.toWire();
    }

    /** The header has four bits of the code, and EDNS the rest (RFC 6891, section 6.1.3). */
    private Message emptyReply(int code) {
        Message reply = new Message(message.getHeader().getID());
        Header header = reply.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(message.getHeader().getOpcode());
        header.setRcode(code & 0xF);
        if (wantsRecursion()) {
            header.setFlag(Flags.RD);
        }
        message.getSection(Section.QUESTION).forEach(question -> reply.addRecord(question, Section.QUESTION));
        OPTRecord edns = message.getOPT();
        if (edns != null) {
            reply.addRecord(new OPTRecord(MAX_UDP_BYTES, code >> 4, 0, edns.getFlags() & ExtendedFlags.DO),
                    Section.ADDITIONAL);
        }
        return reply;
    }
}
