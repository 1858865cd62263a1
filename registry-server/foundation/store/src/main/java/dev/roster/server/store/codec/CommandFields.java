package dev.roster.server.store.codec;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Compare;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Encodes the fields of commands. The type codes are part of the format: never change or reuse them. */
final class CommandFields {
    private static final int TXN = 1;
    private static final int GRANT_LEASE = 2;
    private static final int REVOKE_LEASES = 3;
    private static final int COMPACT = 4;

    /** Since version 2. */
    private static final int RESTORE = 5;

    /** Since version 3. */
    private static final int EXPIRE_LEASES = 6;

    /** Since version 4. */
    private static final int COMMIT_PARTS = 7;

    /** Since version 5. */
    private static final int RAISE_DATA_VERSION = 8;

    /** Since version 6. */
    private static final int TXN_WITH_LEASES = 9;

    /** Since version 7. */
    private static final int RESTORE_KEEPING = 10;

    private static final int PUT_KEY = 1;
    private static final int DELETE_KEYS = 2;
    private static final int READ_KEYS = 3;
    private static final int NESTED_TXN = 4;

    /** Types added in version 2. */
    private static final int PUT_KEY_QUIETLY = 5;
    private static final int UPDATE_KEY = 6;
    private static final int DELETE_KEYS_QUIETLY = 7;
    private static final int QUERY_KEYS = 8;

    private static final int ONE_KEY = 1;
    private static final int FROM_TO = 2;
    private static final int FROM = 3;

    private CommandFields() {}

    /** Returns the oldest format version that can represent a command. */
    static int versionOf(Command command) {
        return switch (command) {
            case Txn txn when !txn.leases().isEmpty() -> 6;
            case Txn txn -> isNewer(txn.then()) || isNewer(txn.otherwise()) ? 2 : 1;
            case GrantLease _,RevokeLeases _,Compact _ -> 1;
            case Restore restore -> restore.kept().isEmpty() && restore.conditions().isEmpty() ? 2 : 7;
            case ExpireLeases _ -> 3;
            case CommitParts _ -> 4;
            case RaiseDataVersion _ -> 5;
        };
    }

    private static boolean isNewer(List<Operation> operations) {
        for (Operation operation : operations) {
            boolean newer = switch (operation) {
                case PutKey put -> !put.withPrevious();
                case DeleteKeys delete -> !delete.withPrevious();
                case UpdateKey _,QueryKeys _ -> true;
                case ReadKeys _ -> false;
                case Txn inner -> versionOf(inner) > 1;
            };
            if (newer) {
                return true;
            }
        }
        return false;
    }

    static void write(ValueWriter writer, Command command) {
        switch (command) {
            case Txn txn when !txn.leases().isEmpty() -> writeTxnWithLeases(writer.octet(TXN_WITH_LEASES), txn);
            case Txn txn -> writeTxn(writer.octet(TXN), txn);
            case GrantLease grant -> writer.octet(GRANT_LEASE).fixed(grant.id().value()).duration(grant.ttl());
            case RevokeLeases revoke -> writeLeases(writer.octet(REVOKE_LEASES), revoke.ids());
            case ExpireLeases expire -> writeLeases(writer.octet(EXPIRE_LEASES).number(expire.term()), expire.ids());
            case Compact compact -> writer.octet(COMPACT).number(compact.revision().value());
            case Restore restore -> writeRestore(writer, restore);
            case CommitParts commit -> writer.octet(COMMIT_PARTS).key(commit.parts()).number(commit.count());
            case RaiseDataVersion raise -> writer.octet(RAISE_DATA_VERSION).number(raise.version().number());
        }
    }

    static Command readCommand(ValueReader reader) {
        int start = reader.offset();
        int kind = reader.octet("kind of command");
        return switch (kind) {
            case TXN -> readTxn(reader, 1);
            case TXN_WITH_LEASES -> readTxnWithLeases(reader);
            case GRANT_LEASE -> new GrantLease(readLease(reader), reader.duration("time to live"));
            case REVOKE_LEASES -> new RevokeLeases(readLeases(reader));
            case EXPIRE_LEASES -> new ExpireLeases(reader.number("term"), readLeases(reader));
            case COMPACT -> new Compact(new Revision(reader.number("revision")));
            case RESTORE, RESTORE_KEEPING -> readRestore(reader, kind == RESTORE_KEEPING);
            case COMMIT_PARTS -> new CommitParts(reader.key("parts"), readLimit(reader));
            case RAISE_DATA_VERSION -> new RaiseDataVersion(new DataVersion(readLimit(reader)));
            default -> throw reader.damaged("kind of command", start, "is " + kind + ", expected 1 to 10");
        };
    }

    private static void writeRestore(ValueWriter writer, Restore restore) {
        boolean keeps = versionOf(restore) > 2;
        writer.octet(keeps ? RESTORE_KEEPING : RESTORE).key(restore.parts()).flag(restore.ontoEmpty())
                .key(restore.mark().key()).value(restore.mark().value());
        if (keeps) {
            writer.count(restore.kept().size());
            restore.kept().forEach(range -> writeRange(writer, range));
            writeCompares(writer, restore.conditions());
        }
    }

    private static Restore readRestore(ValueReader reader, boolean keeps) {
        Key parts = reader.key("parts");
        boolean ontoEmpty = reader.flag("onto an empty store");
        PutKey mark = new PutKey(reader.key("mark"), reader.value("mark"));
        List<KeyRange> kept = new ArrayList<>();
        for (int left = keeps ? reader.count("kept") : 0; left > 0; left--) {
            kept.add(readRange(reader));
        }
        return new Restore(parts, ontoEmpty, mark, kept, keeps ? readCompares(reader) : List.of());
    }

    private static void writeLeases(ValueWriter writer, List<LeaseId> ids) {
        writer.count(ids.size());
        ids.forEach(id -> writer.fixed(id.value()));
    }

    private static List<LeaseId> readLeases(ValueReader reader) {
        List<LeaseId> ids = new ArrayList<>();
        for (int left = reader.count("leases"); left > 0; left--) {
            ids.add(readLease(reader));
        }
        return ids;
    }

    private static void writeTxnWithLeases(ValueWriter writer, Txn txn) {
        writeTxn(writer, txn);
        GrantLease grant = txn.leases().grant();
        writer.flag(grant != null);
        if (grant != null) {
            writer.fixed(grant.id().value()).duration(grant.ttl());
        }
        writeLeases(writer.fixed(txn.leases().renewed().value()), txn.leases().released());
    }

    private static Txn readTxnWithLeases(ValueReader reader) {
        Txn txn = readTxn(reader, 1);
        GrantLease grant = reader.flag("grant")
                ? new GrantLease(readLease(reader), reader.duration("time to live"))
                : null;
        return new Txn(txn.compares(), txn.then(), txn.otherwise(),
                new TxnLeases(grant, readLease(reader), readLeases(reader)));
    }

    private static void writeTxn(ValueWriter writer, Txn txn) {
        writeCompares(writer, txn.compares());
        writeOperations(writer, txn.then());
        writeOperations(writer, txn.otherwise());
    }

    private static Txn readTxn(ValueReader reader, int depth) {
        if (depth > Txn.MAX_DEPTH) {
            throw reader.damaged("transaction", reader.offset(), "is nested more than " + Txn.MAX_DEPTH + " deep");
        }
        return new Txn(readCompares(reader), readOperations(reader, depth), readOperations(reader, depth));
    }

    private static void writeCompares(ValueWriter writer, List<Compare> compares) {
        writer.count(compares.size());
        compares.forEach(compare -> writeCompare(writer, compare));
    }

    private static List<Compare> readCompares(ValueReader reader) {
        List<Compare> compares = new ArrayList<>();
        for (int left = reader.count("compares"); left > 0; left--) {
            compares.add(readCompare(reader));
        }
        return compares;
    }

    private static void writeCompare(ValueWriter writer, Compare compare) {
        writeRange(writer, compare.range());
        writer.octet(codeOf(compare.field())).octet(codeOf(compare.relation()));
        if (compare.value() == null) {
            writer.number(compare.number());
        } else {
            writer.value(compare.value());
        }
    }

    private static Compare readCompare(ValueReader reader) {
        KeyRange range = readRange(reader);
        Compare.Field field = readField(reader);
        Compare.Relation relation = readRelation(reader);
        return field == Compare.Field.VALUE
                ? new Compare(range, field, relation, 0, reader.value("operand"))
                : new Compare(range, field, relation, reader.number("operand"), null);
    }

    private static int codeOf(Compare.Field field) {
        return switch (field) {
            case VERSION -> 1;
            case CREATED -> 2;
            case MODIFIED -> 3;
            case LEASE -> 4;
            case VALUE -> 5;
        };
    }

    private static Compare.Field readField(ValueReader reader) {
        int start = reader.offset();
        int code = reader.octet("field");
        return switch (code) {
            case 1 -> Compare.Field.VERSION;
            case 2 -> Compare.Field.CREATED;
            case 3 -> Compare.Field.MODIFIED;
            case 4 -> Compare.Field.LEASE;
            case 5 -> Compare.Field.VALUE;
            default -> throw reader.damaged("field", start, "is " + code + ", expected 1 to 5");
        };
    }

    private static int codeOf(Compare.Relation relation) {
        return switch (relation) {
            case EQUAL -> 1;
            case NOT_EQUAL -> 2;
            case LESS -> 3;
            case GREATER -> 4;
        };
    }

    private static Compare.Relation readRelation(ValueReader reader) {
        int start = reader.offset();
        int code = reader.octet("relation");
        return switch (code) {
            case 1 -> Compare.Relation.EQUAL;
            case 2 -> Compare.Relation.NOT_EQUAL;
            case 3 -> Compare.Relation.LESS;
            case 4 -> Compare.Relation.GREATER;
            default -> throw reader.damaged("relation", start, "is " + code + ", expected 1 to 4");
        };
    }

    private static void writeOperations(ValueWriter writer, List<Operation> operations) {
        writer.count(operations.size());
        for (Operation operation : operations) {
            switch (operation) {
                case PutKey put -> writer.octet(put.withPrevious() ? PUT_KEY : PUT_KEY_QUIETLY).key(put.key())
                        .value(put.value()).fixed(put.lease().value());
                case UpdateKey update -> writeUpdate(writer.octet(UPDATE_KEY), update);
                case DeleteKeys delete ->
                    writeRange(writer.octet(delete.withPrevious() ? DELETE_KEYS : DELETE_KEYS_QUIETLY),
                            delete.range());
                case ReadKeys read -> {
                    writeRange(writer.octet(READ_KEYS), read.range());
                    writer.number(read.limit());
                }
                case QueryKeys query -> QueryFields.write(writer.octet(QUERY_KEYS), query);
                case Txn inner -> writeTxn(writer.octet(NESTED_TXN), inner);
            }
        }
    }

    private static List<Operation> readOperations(ValueReader reader, int depth) {
        List<Operation> operations = new ArrayList<>();
        for (int left = reader.count("operations"); left > 0; left--) {
            operations.add(readOperation(reader, depth));
        }
        return operations;
    }

    private static Operation readOperation(ValueReader reader, int depth) {
        int start = reader.offset();
        int kind = reader.octet("kind of operation");
        return switch (kind) {
            case PUT_KEY -> new PutKey(reader.key("key"), reader.value("value"), readLease(reader));
            case DELETE_KEYS -> new DeleteKeys(readRange(reader));
            case READ_KEYS -> new ReadKeys(readRange(reader), readLimit(reader));
            case NESTED_TXN -> readTxn(reader, depth + 1);
            default -> readNewerOperation(reader, kind, start);
        };
    }

    private static Operation readNewerOperation(ValueReader reader, int kind, int start) {
        if (reader.version() < 2) {
            throw reader.damaged("kind of operation", start, "is " + kind + ", expected 1 to 4");
        }
        return switch (kind) {
            case PUT_KEY_QUIETLY ->
                new PutKey(reader.key("key"), reader.value("value"), readLease(reader)).withoutPrevious();
            case UPDATE_KEY -> readUpdate(reader);
            case DELETE_KEYS_QUIETLY -> new DeleteKeys(readRange(reader)).withoutPrevious();
            case QUERY_KEYS -> QueryFields.read(reader);
            default -> throw reader.damaged("kind of operation", start, "is " + kind + ", expected 1 to 8");
        };
    }

    private static void writeUpdate(ValueWriter writer, UpdateKey update) {
        Value value = update.value();
        LeaseId lease = update.lease();
        writer.key(update.key()).flag(value != null);
        if (value != null) {
            writer.value(value);
        }
        writer.flag(lease != null);
        if (lease != null) {
            writer.fixed(lease.value());
        }
        writer.flag(update.withPrevious());
    }

    private static UpdateKey readUpdate(ValueReader reader) {
        Key key = reader.key("key");
        Value value = reader.flag("new value") ? reader.value("value") : null;
        LeaseId lease = reader.flag("new lease") ? readLease(reader) : null;
        return new UpdateKey(key, value, lease, reader.flag("with previous"));
    }

    static int readLimit(ValueReader reader) {
        int start = reader.offset();
        long limit = reader.number("limit");
        if (limit != (int) limit) {
            throw reader.damaged("limit", start, "is " + limit + ", expected at most " + Integer.MAX_VALUE);
        }
        return (int) limit;
    }

    static void writeRange(ValueWriter writer, KeyRange range) {
        Key to = range.to();
        if (range.isSingleKey()) {
            writer.octet(ONE_KEY).key(range.from());
        } else if (to == null) {
            writer.octet(FROM).key(range.from());
        } else {
            writer.octet(FROM_TO).key(range.from()).key(to);
        }
    }

    static KeyRange readRange(ValueReader reader) {
        int start = reader.offset();
        int kind = reader.octet("kind of range");
        return switch (kind) {
            case ONE_KEY -> KeyRange.of(reader.key("key"));
            case FROM_TO -> new KeyRange(readBound(reader, "from"), readBound(reader, "to"));
            case FROM -> new KeyRange(readBound(reader, "from"), null);
            default -> throw reader.damaged("kind of range", start, "is " + kind + ", expected 1 to 3");
        };
    }

    /** Reads a range bound: a key, or the successor of a maximum-length key, which is one byte longer. */
    private static Key readBound(ValueReader reader, String field) {
        byte[] bytes = reader.bytes(field);
        int last = bytes.length - 1;
        if (last == Key.MAX_BYTES && bytes[last] == 0) {
            return Objects.requireNonNull(KeyRange.of(Key.of(Arrays.copyOf(bytes, last))).to());
        }
        return Key.of(bytes);
    }

    private static LeaseId readLease(ValueReader reader) {
        long lease = reader.fixed("lease");
        return lease == 0 ? LeaseId.NONE : new LeaseId(lease);
    }
}
